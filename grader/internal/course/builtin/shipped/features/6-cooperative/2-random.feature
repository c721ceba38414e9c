@points:0
Feature: Random tests
  The grader makes many groups, some of them large or with unusual names. They find bugs that show
  only in rare cases.
  Read: starter/beyond.md#random-tests-of-cooperative-sticky

  Scenario: Small groups
    Given a fixed sample of small requests
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then every answer is correct

  Scenario: Unusual names
    Given requests with unusual names
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then every answer is correct

  # Each size is tried at each number, and just below and above it. Larger sizes would fail
  # correct programs that are slow: see "How large a test may be" in ../README.md.
  # Members and topics end earlier here: a simple program looks at all of them for every move.
  Scenario Outline: Large values for <size>
    Given requests in which <size> is around <numbers>
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then every answer is correct

    Examples:
      | size                                | numbers                        |
      | the number of members               | 32, 64                         |
      | the number of topics                | 32, 64, 128                    |
      | the number of members and of topics | 32                             |
      | the number of partitions            | 32, 64, 128, 256               |
      | the number of moves                 | 32, 64, 128, 256               |
      | the length of names                 | 32, 64, 128, 256               |
      | the generation                      | 32, 64, 128, 256, 32768, 65536 |

  Scenario: Random groups
    Given 150 random requests
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then every answer is correct
