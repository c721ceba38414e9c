@points:6
Feature: User data
  After the topics comes the user data: its length (4 bytes), then that many bytes. Return them
  unchanged. A length of -1 means null, and null is not the same as empty.
  Read: starter/README.md#user-data

  # A library in Rust once read two bytes for user data, too.
  @mistake:user-data-ignored
  Scenario: The length takes four bytes, not two
    The length of a name takes two bytes.

    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 02 be ef    user data: 2 bytes
      """
    When the subscription is decoded
    Then the topics are "a"
    And the user data is "be ef"

  @mistake:unsigned-lengths @mistake:null-user-data-as-empty @mistake:null-user-data-refused
  Scenario: A length of -1 means null
    The length ff ff ff ff is -1. The result still has the version and the topics, with null user data.

    Given the bytes
      """
      00 00                     version 0
      00 00 00 01               one topic
      00 06 6f 72 64 65 72 73   "orders"
      ff ff ff ff               user data: null
      """
    When the subscription is decoded
    Then the topics are "orders"
    And the user data is null

  @mistake:empty-user-data-as-null
  Scenario: A length of 0 means empty
    Given the bytes
      """
      00 00                     version 0
      00 00 00 01               one topic
      00 06 6f 72 64 65 72 73   "orders"
      00 00 00 00               user data: empty
      """
    When the subscription is decoded
    Then the topics are "orders"
    And the user data is empty

  # librdkafka once cut a similar field there, like a string in C.
  @mistake:user-data-ignored
  Scenario: A zero byte in the user data
    The data goes on after it.

    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 74             "t"
      00 00 00 05          user data: 5 bytes
      0a 14 00 1e 28
      """
    When the subscription is decoded
    Then the topics are "t"
    And the user data is "0a 14 00 1e 28"

  Scenario: One zero byte of user data
    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 00       user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are "a"
    And the user data is "00"

  Scenario: User data that looks like null
    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 04          user data: 4 bytes
      ff ff ff ff
      """
    When the subscription is decoded
    Then the topics are "a"
    And the user data is "ff ff ff ff"

  Scenario: User data that is not UTF-8
    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 06          user data: 6 bytes
      80 c3 28 fe ed 7f
      """
    When the subscription is decoded
    Then the topics are "a"
    And the user data is "80 c3 28 fe ed 7f"

  Scenario: User data without topics
    Given the bytes
      """
      00 00                  version 0
      00 00 00 00            no topics
      00 00 00 03 01 02 03   user data: 3 bytes
      """
    When the subscription is decoded
    Then there are no topics
    And the user data is "01 02 03"

  Scenario: User data that looks like one more topic
    The count says that there is one topic, so this is not a second one.

    Given the bytes
      """
      00 00                  version 0
      00 00 00 01            one topic
      00 05 61 75 64 69 74   "audit"
      00 00 00 08            user data: 8 bytes that look like the name "orders"
      00 06 6f 72 64 65 72 73
      """
    When the subscription is decoded
    Then the topics are "audit"
    And the user data is "00 06 6f 72 64 65 72 73"

  Scenario: User data that looks like a whole subscription
    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 0d          user data: 13 bytes
      00 00 00 00 00 01 00 01 62 ff ff ff ff
      """
    When the subscription is decoded
    Then the topics are "a"
    And the user data is "00 00 00 00 00 01 00 01 62 ff ff ff ff"

  Scenario: User data that is a line of text
    The line feed at the end is part of the data.

    Given the bytes
      """
      00 00                                 version 0
      00 00 00 01                           one topic
      00 01 61                              "a"
      00 00 00 0c                           user data: 12 bytes
      72 61 63 6b 3d 65 75 2c 75 73 20 0a   "rack=eu,us", a space, a line feed
      """
    When the subscription is decoded
    Then the topics are "a"
    And the user data is "72 61 63 6b 3d 65 75 2c 75 73 20 0a"

  Scenario: More bytes follow the user data
    The length says where the user data ends. The bytes after it are not a part of it.

    Given the bytes
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 02 0a 14    user data: 2 bytes
      00 00 00 00          four more bytes
      """
    When the subscription is decoded
    Then the user data is "0a 14"

  # kafka-python sends this when a consumer subscribes by pattern, and no topic matches yet.
  @mistake:empty-user-data-as-null
  Scenario: No topics and empty user data
    Given the bytes
      """
      00 00                version 0
      00 00 00 00          no topics
      00 00 00 00          user data: empty
      """
    When the subscription is decoded
    Then there are no topics
    And the user data is empty

  # The same kafka-python consumer sends this when one topic matches its pattern.
  Scenario: One topic and empty user data
    Given the bytes
      """
      00 00                              version 0
      00 00 00 01                        one topic
      00 12                              18 bytes
      63 6f 6e 66 69 67 64 69 73 74 32   "configdist2"
      5f 75 70 64 61 74 65               "_update"
      00 00 00 00                        user data: empty
      """
    When the subscription is decoded
    Then the topics are "configdist2_update"
    And the user data is empty
