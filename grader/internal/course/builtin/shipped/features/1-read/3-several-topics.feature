@points:6
Feature: Several topics
  The number of topics says how many names follow, each after its own length. There can be none.
  Return the names in the order of the bytes.
  Read: starter/README.md#several-topics

  @mistake:first-topic-only
  Scenario: Two topics
    Given the bytes
      """
      00 00                version 0
      00 00 00 02          two topics
      00 01 61             "a"
      00 01 62             "b"
      00 00 00 01 2a       user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are "a", "b"

  @mistake:first-topic-only
  Scenario: Several topics, in the order of the bytes
    Given the bytes
      """
      00 00                           version 0
      00 00 00 03                     three topics
      00 08 70 61 79 6d 65 6e 74 73   8 bytes: "payments"
      00 05 61 75 64 69 74            5 bytes: "audit"
      00 06 6f 72 64 65 72 73         6 bytes: "orders"
      00 00 00 01 2a                  user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are "payments", "audit", "orders"

  @mistake:last-topic-only
  Scenario: Ten topics
    The count is 0a, which is also the code of a line feed. Do not read the bytes as text.

    Given the bytes
      """
      00 00                version 0
      00 00 00 0a          ten topics
      00 02 74 30          "t0"
      00 02 74 31          "t1"
      00 02 74 32          "t2"
      00 02 74 33          "t3"
      00 02 74 34          "t4"
      00 02 74 35          "t5"
      00 02 74 36          "t6"
      00 02 74 37          "t7"
      00 02 74 38          "t8"
      00 02 74 39          "t9"
      00 00 00 01 2a       user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are "t0", "t1", "t2", "t3", "t4", "t5", "t6", "t7", "t8", "t9"

  # kafka_ex once skipped it, and read all later fields wrong.
  @mistake:last-topic-only
  Scenario: A topic with an empty name
    A length of 0 is still a length.

    Given the bytes
      """
      00 00                version 0
      00 00 00 02          two topics
      00 00                0 bytes: ""
      00 01 62             1 byte: "b"
      00 00 00 01 2a       user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are "", "b"

  Scenario: The same topic twice
    Return it twice.

    Given the bytes
      """
      00 00                version 0
      00 00 00 03          three topics
      00 01 61             "a"
      00 01 62             "b"
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    When the subscription is decoded
    Then the topics are "a", "b", "a"

  # kafka-python sends no topics when a consumer subscribes by pattern, and no topic matches yet.
  Scenario: No topics
    Given the bytes
      """
      00 00                version 0
      00 00 00 00          no topics
      00 00 00 01 2a       user data: 1 byte
      """
    When the subscription is decoded
    Then there are no topics
