@points:6
Feature: Bytes of real clients
  Real Kafka clients send the same fields, but their names and user data can be long. Then a byte of
  a length can be above 127.
  Read: starter/README.md#bytes-of-real-clients

  # Each file is one test. The .golden file beside it says what the bytes mean.
  Scenario: Subscriptions of real clients
    Given each subscription in "golden/*.bin"
    When the subscription is decoded
    Then every answer is correct

  # All scenarios with a byte above 127 in a valid length are here, since real clients send such
  # lengths too. So a program that misreads these bytes keeps the points of the earlier rules.
  Scenario: A name of 200 bytes
    The low byte of the length is c8. In a language with signed bytes, such as Java, it is negative.

    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 c8                200 bytes
      78 *200              the name: 200 times "x"
      00 00 00 01 2a       user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are a name of 200 times "x"

  Scenario: The longest topic name that Kafka allows
    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 f9                249 bytes
      78 *249              the name: 249 times "x"
      00 00 00 01 2a       user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are a name of 249 times "x"

  Scenario: User data of 130 bytes
    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 82          user data: 130 bytes
      05 *130
      """
    When the subscription is decoded
    Then the topics are "a"
    And the user data is "05 *130"
