@points:6
Feature: Later versions
  A newer version only adds fields at the end. So return the version, and read the topics and the
  user data in the same way for every version. Ignore everything after the user data.
  Read: starter/README.md#later-versions

  @mistake:trailing-bytes-refused
  Scenario Outline: Version <version>, <why>
    Given the bytes "<bytes>"
    When the subscription is decoded
    Then the version is <version>
    And the topics are "a"

    Examples:
      | version | why                      | bytes                                                                                              |
      | 1       | with owned partitions    | 00 01 00 00 00 01 00 01 61 00 00 00 01 07 00 00 00 00                                              |
      | 2       | with a generation        | 00 02 00 00 00 01 00 01 61 00 00 00 01 07 00 00 00 00 00 00 00 05                                  |
      | 3       | with a rack              | 00 03 00 00 00 01 00 01 61 00 00 00 01 07 00 00 00 00 00 00 00 05 00 02 72 31                      |
      | 4       | which does not exist yet | 00 04 00 00 00 01 00 01 61 00 00 00 01 07 00 00 00 00 00 00 00 05 ff ff 2a                         |
      | 256     | which is 01 00 in bytes  | 01 00 00 00 00 01 00 01 61 00 00 00 01 07 00 00 00 00 00 00 00 05 ff ff                            |
      | 32639   | nearly the highest       | 7f 7f 00 00 00 01 00 01 61 00 00 00 01 07 00 00 00 00 00 00 00 05 ff ff 00 00 00 00 00 00 00 00 01 |

  # sarama once read this as version 0, and failed because four bytes were left.
  @mistake:trailing-bytes-refused
  Scenario: Version 1 without owned partitions
    Given the bytes
      """
      00 01                version 1
      00 00 00 01          one topic
      00 01 74             "t"
      00 00 00 01 2a       user data: 1 byte
      00 00 00 00          owned partitions: none
      """
    When the subscription is decoded
    Then the version is 1
    And the topics are "t"

  # kafka-go sends such bytes.
  @mistake:missing-tail-refused
  Scenario: Version 1 that ends after the user data
    The owned partitions are missing. This is not an error here.

    Given the bytes
      """
      00 01                version 1
      00 00 00 01          one topic
      00 01 74             "t"
      00 00 00 01 2a       user data: 1 byte
      """
    When the subscription is decoded
    Then the version is 1
    And the topics are "t"

  # sarama once read this -1 as more than four billion partitions. You do not need to read it.
  @mistake:missing-tail-refused
  Scenario: Version 1 with null for the owned partitions
    Given the bytes
      """
      00 01                version 1
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      ff ff ff ff          owned partitions: -1
      """
    When the subscription is decoded
    Then the version is 1
    And the topics are "a"

  Scenario: Version 1 with nonsense after the user data
    Given the bytes
      """
      00 01                version 1
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 02 0b ad    user data: 2 bytes
      7f ff ff ff de ad    owned partitions: an impossible count
      """
    When the subscription is decoded
    Then the version is 1
    And the topics are "a"

  Scenario: Owned partitions are not a subscription
    The member still owns partitions of "old", but it does not subscribe to that topic any more.

    Given the bytes
      """
      00 01                version 1
      00 00 00 01          one topic
      00 03 6e 65 77       "new"
      00 00 00 01 2a       user data: 1 byte
      00 00 00 01          owned partitions: of one topic
      00 03 6f 6c 64       "old"
      00 00 00 02          two of them
      00 00 00 00          partition 0
      00 00 00 01          partition 1
      """
    When the subscription is decoded
    Then the version is 1
    And the topics are "new"

  Scenario: Version 2 without a generation
    Given the bytes
      """
      00 02                version 2
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      00 00 00 00          owned partitions: none
      """
    When the subscription is decoded
    Then the version is 2
    And the topics are "a"

  # Some clients that only knew version 1, such as sarama, failed when these two fields were added.
  Scenario: Version 3 with a generation and a rack
    Given the bytes
      """
      00 03                version 3
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      00 00 00 00          owned partitions: none
      00 00 00 05          generation 5
      00 03 72 2d 31       rack "r-1"
      """
    When the subscription is decoded
    Then the version is 3
    And the topics are "a"

  Scenario: Version 3 without a rack
    Given the bytes
      """
      00 03                version 3
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      00 00 00 01          owned partitions: of one topic
      00 01 61             "a"
      00 00 00 02          two of them
      00 00 00 00          partition 0
      00 00 00 02          partition 2
      ff ff ff ff          generation -1
      ff ff                rack: null
      """
    When the subscription is decoded
    Then the version is 3
    And the topics are "a"

  Scenario: Version 3 that ends after the user data
    Given the bytes
      """
      00 03                version 3
      00 00 00 00          no topics
      00 00 00 02 2c 20    user data: 2 bytes
      """
    When the subscription is decoded
    Then the version is 3
    And there are no topics

  Scenario: Version 3 that ends inside the rack
    Given the bytes
      """
      00 03                version 3
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      00 00 00 00          owned partitions: none
      00 00 00 05          generation 5
      00 09 65 75          rack: 9 bytes promised, 2 sent
      """
    When the subscription is decoded
    Then the version is 3
    And the topics are "a"

  @mistake:newer-version-refused
  Scenario: Version 99 with an unknown field
    Given the bytes
      """
      00 63                version 99
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      00 00 00 00          owned partitions: none
      00 00 00 07          generation 7
      ff ff                rack: null
      01                   an unknown field
      """
    When the subscription is decoded
    Then the version is 99
    And the topics are "a"

  Scenario: Version 0 with extra bytes after the user data
    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      00 01 62             three extra bytes
      """
    When the subscription is decoded
    Then the version is 0
    And the topics are "a"

  # A program that splits, trims or searches the bytes as text gets this wrong.
  @mistake:newer-version-refused
  Scenario: Bytes that look like text
    The version looks like two spaces, and the length of the name looks like a comma.

    Given the bytes
      """
      20 20                version 8224
      00 00 00 01          one topic
      00 2c                44 bytes; 2c is also a comma
      77 *44               the name: 44 times "w"
      00 00 00 08          user data: 8 bytes
      61 2c 62 20 ff 0a 20 00
      """
    When the subscription is decoded
    Then the version is 8224
    And the topics are a name of 44 times "w"
