@points:5
Feature: Random tests
  The grader makes many groups whose members send bytes. If the bytes of one member are bad, the
  whole answer is an error.
  Read: starter/README.md#random-tests-of-the-leader

  Scenario: Small groups
    Given a fixed sample of small requests
    When the leader reads the bytes and assigns the partitions
    Then every answer is correct

  Scenario: Unusual names
    Given requests with unusual names
    When the leader reads the bytes and assigns the partitions
    Then every answer is correct

  # Each size is tried at each number, and just below and above it. Larger sizes would fail
  # correct programs that are slow: see "How large a test may be" in ../README.md.
  Scenario Outline: Large values for <size>
    Given requests in which <size> is around <numbers>
    When the leader reads the bytes and assigns the partitions
    Then every answer is correct

    Examples:
      | size                                | numbers                 |
      | the number of members               | 32, 64, 128, 256        |
      | the number of topics                | 32, 64, 128, 256        |
      | the number of members and of topics | 32                      |
      | the number of partitions            | 32, 64, 128, 256        |
      | the share of a member               | 32, 64, 128, 256        |
      | the length of names                 | 32, 64, 128, 256        |
      | the version                         | 32, 64, 128, 256, 32768 |
      | the length of a name in the bytes   | 32, 64, 128, 256        |
      | the length of the user data         | 32, 64, 128, 256        |
      | the number of ignored bytes         | 32, 64, 128, 256        |
      | the number of topics in the bytes   | 32, 64, 128, 256        |

  Scenario: Random groups
    Given 150 random requests
    When the leader reads the bytes and assigns the partitions
    Then every answer is correct
