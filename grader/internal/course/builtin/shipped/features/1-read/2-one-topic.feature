@points:6
Feature: One topic
  After the version comes the number of topics (4 bytes). Here it is always 1. Then comes the length
  of the name (2 bytes), and the name. A length counts bytes. You can ignore the user data for now.
  Read: starter/README.md#one-topic

  @mistake:little-endian-lengths
  Scenario: A name of one letter
    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             1 byte: "a"
      00 00 00 01 2a       user data: 1 byte
      """
    When the subscription is decoded
    Then the version is 0
    And the topics are "a"

  @mistake:little-endian-lengths
  Scenario: A name of six letters
    Given the bytes
      """
      00 00                     version 0
      00 00 00 01               one topic
      00 06 6f 72 64 65 72 73   "orders"
      00 00 00 01 2a            user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are "orders"

  @mistake:length-in-characters
  Scenario: Letters that take two bytes
    The name has five letters but seven bytes, so its length is 7.

    Given the bytes
      """
      00 00                        version 0
      00 00 00 01                  one topic
      00 07 67 72 c3 b6 c3 9f 65   "größe"
      00 00 00 01 2a               user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are "größe"

  @mistake:metadata-as-text
  Scenario: Letters that take three bytes
    Given the bytes
      """
      00 00                     version 0
      00 00 00 01               one topic
      00 06 e6 97 a5 e6 9c ac   "日本"
      00 00 00 01 2a            user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are "日本"

  @mistake:wrong-length-width
  Scenario: Spaces and commas in a name
    They are part of the name. Do not split or trim the bytes.

    Given the bytes
      """
      00 00                  version 0
      00 00 00 01            one topic
      00 05 20 61 2c 62 20   " a,b "
      00 00 00 01 2a         user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are " a,b "

  @mistake:wrong-length-width
  Scenario: A length that looks like a letter
    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 61                97 bytes; 61 is also the letter "a"
      62 *97               the name: 97 times "b"
      00 00 00 01 2a       user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are a name of 97 times "b"

  Scenario: A name of 256 bytes
    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      01 00                256 bytes, not one
      79 *256              the name: 256 times "y"
      00 00 00 01 2a       user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are a name of 256 times "y"

  Scenario: A name of 300 bytes
    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      01 2c                300 bytes
      7a *300              the name: 300 times "z"
      00 00 00 01 2a       user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are a name of 300 times "z"
