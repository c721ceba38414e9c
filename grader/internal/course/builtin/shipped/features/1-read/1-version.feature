@points:6
Feature: The version
  The first two bytes of a subscription are its version: a big-endian number. These tests compare
  only the version, but a crash or an error at a later field fails them too.
  Read: starter/README.md#the-version

  @mistake:version-not-read
  Scenario: Version 1
    The first byte counts most, so 00 01 is 1, not 256.

    Given the bytes
      """
      00 01                version 1
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      00 00 00 00          owned partitions: none
      """
    When the subscription is decoded
    Then the version is 1

  @mistake:version-not-read
  Scenario: Version 0
    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    When the subscription is decoded
    Then the version is 0

  @mistake:little-endian-lengths
  Scenario: Version 2
    Given the bytes
      """
      00 02                version 2
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      00 00 00 00          owned partitions: none
      00 00 00 05          generation 5
      """
    When the subscription is decoded
    Then the version is 2

  Scenario: Version 3
    Given the bytes
      """
      00 03                version 3
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      00 00 00 00          owned partitions: none
      00 00 00 05          generation 5
      ff ff                rack: null
      """
    When the subscription is decoded
    Then the version is 3
