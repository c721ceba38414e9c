@points:6
Feature: Bad bytes
  Refuse bytes that end too early, or that have a negative version, count or name length. Check how
  many bytes are left before each read.
  Read: starter/README.md#bad-bytes

  @mistake:bad-bytes-accepted
  Scenario Outline: Cut short: <why>
    Given the bytes "<bytes>"
    When the subscription is decoded
    Then the bytes are refused

    Examples:
      | why                                                      | bytes                               |
      | half of the version                                      | 00                                  |
      | only the version                                         | 00 00                               |
      | half of the topic count                                  | 00 00 00 00                         |
      | three bytes of the topic count                           | 00 00 00 00 00                      |
      | one topic promised, none sent                            | 00 00 00 00 00 01                   |
      | half of the length of a name                             | 00 00 00 00 00 01 00                |
      | two topics promised, one sent                            | 00 00 00 00 00 02 00 01 61          |
      | no topics, and no user data                              | 00 00 00 00 00 00                   |
      | one topic, and no user data                              | 00 00 00 00 00 01 00 01 61          |
      | half of the length of the user data                      | 00 00 00 00 00 01 00 01 61 00 00    |
      | three bytes of the length of the user data, in version 1 | 00 01 00 00 00 01 00 01 61 ff ff ff |

  # The length 7f ff ff ff overflows a check such as "position + length > size" in 32 bits.
  # Go reads past the end of a slice that has spare capacity. Nine bytes in base64 leave none.
  @mistake:bad-bytes-accepted
  Scenario Outline: Fewer bytes than promised: <why>
    Given the bytes "<bytes>"
    When the subscription is decoded
    Then the bytes are refused

    Examples:
      | why                                   | bytes                                                 |
      | a length without a name               | 00 00 00 00 00 01 00 03                               |
      | a name without its last letter        | 00 00 00 00 00 01 00 03 61 62                         |
      | a name of two letters, with one       | 00 00 00 00 00 01 00 02 61                            |
      | a second name without its last letter | 00 00 00 00 00 02 00 01 61 00 04 62 62 62             |
      | a name longer than the rest           | 00 00 00 00 00 01 00 0a 61 ff ff ff ff                |
      | a name of 32767 bytes                 | 00 00 00 00 00 01 7f ff 61 ff ff ff ff                |
      | a length without user data            | 00 00 00 00 00 01 00 01 61 00 00 00 01                |
      | user data without its last byte       | 00 00 00 00 00 01 00 01 61 00 00 00 03 0a 14          |
      | two billion bytes of user data        | 00 00 00 00 00 01 00 01 61 7f ff ff ff 0a 14          |
      | a part of the user data, in version 3 | 00 03 00 00 00 01 00 01 61 00 00 00 09 00 00 00 00 00 |

  Scenario Outline: Every byte of a number counts: <why>
    These bytes would be valid if only the last byte of the number counted.

    Given the bytes "<bytes>"
    When the subscription is decoded
    Then the bytes are refused

    Examples:
      | why                         | bytes                                     |
      | 65537 topics                | 00 00 00 01 00 01 00 01 61 00 00 00 01 2a |
      | 16777217 topics             | 00 00 01 00 00 01 00 01 61 00 00 00 01 2a |
      | a name of 16385 bytes       | 00 00 00 00 00 01 40 01 61 00 00 00 01 2a |
      | a name of -32767 bytes      | 00 00 00 00 00 01 80 01 61 00 00 00 01 2a |
      | 16385 bytes of user data    | 00 00 00 00 00 01 00 01 61 00 00 40 01 2a |
      | 65537 bytes of user data    | 00 00 00 00 00 01 00 01 61 00 01 00 01 2a |
      | 16777217 bytes of user data | 00 00 00 00 00 01 00 01 61 01 00 00 01 2a |

  @mistake:bad-bytes-crash
  Scenario: No bytes at all
    A subscription is never empty: it always has a version.

    Given the bytes ""
    When the subscription is decoded
    Then the bytes are refused

  @mistake:bad-bytes-crash
  Scenario Outline: A negative number: <why>
    Given the bytes "<bytes>"
    When the subscription is decoded
    Then the bytes are refused

    Examples:
      | why                       | bytes                                              |
      | version -1                | ff ff 00 00 00 01 00 01 61 ff ff ff ff             |
      | version -32768            | 80 00 00 00 00 01 00 01 61 ff ff ff ff             |
      | -1 topics                 | 00 00 ff ff ff ff ff ff ff ff                      |
      | -2147483648 topics        | 00 00 80 00 00 00 00 00 00 00                      |
      | a name of -1 bytes        | 00 00 00 00 00 01 ff ff ff ff ff ff                |
      | a name of -32768 bytes    | 00 00 00 00 00 01 80 00 61 ff ff ff ff             |
      | a second name of -1 bytes | 00 01 00 00 00 02 00 01 61 ff ff 00 00 00 00 00 00 |

  # kafka-go once reserved memory for such a count before it looked at how many bytes were left.
  Scenario: Two billion topics in three bytes
    Given the bytes
      """
      00 00                version 0
      7f ff ff ff          2147483647 topics
      00 01 61             "a", and nothing more
      """
    When the subscription is decoded
    Then the bytes are refused

  Scenario: A topic count that is one too high
    The second name would start where the user data is.

    Given the bytes
      """
      00 00                version 0
      00 00 00 02          two topics
      00 01 61             "a"
      00 00 00 01          length of the user data, or an empty name and half of a length
      2a                   the user data, or one more byte of that length
      """
    When the subscription is decoded
    Then the bytes are refused

  Scenario: An assignment instead of a subscription
    A kafka-go leader sends these bytes to a member. After the first name come partition numbers,
    which are not topics.

    Given the bytes
      """
      00 01                                          version 1
      00 00 00 02                                    two topics
      00 0d 74 65 73 74 2d 77 72 69 74 65 72 2d 30   "test-writer-0"
      00 00 00 03                                    three partitions
      00 00 00 00
      00 00 00 02
      00 00 00 01
      00 0d 74 65 73 74 2d 77 72 69 74 65 72 2d 31   "test-writer-1"
      00 00 00 03                                    three partitions
      00 00 00 00
      00 00 00 02
      00 00 00 01
      ff ff ff ff                                    user data: null
      """
    When the subscription is decoded
    Then the bytes are refused
