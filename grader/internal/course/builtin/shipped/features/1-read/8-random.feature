@points:3
Feature: Random tests
  The grader makes many subscriptions, some of them large or with unusual names. They find bugs that
  show only in rare cases.
  Read: starter/README.md#random-subscriptions

  Scenario: Small subscriptions
    Given a fixed sample of small requests
    When the subscription is decoded
    Then every answer is correct

  Scenario: Unusual names
    Given requests with unusual names
    When the subscription is decoded
    Then every answer is correct

  # Each size is tried at each number, and just below and above it. Larger sizes would fail
  # correct programs that are slow: see "How large a test may be" in ../README.md.
  Scenario Outline: Large values for <size>
    Given requests in which <size> is around <numbers>
    When the subscription is decoded
    Then every answer is correct

    Examples:
      | size                              | numbers                 |
      | the version                       | 32, 64, 128, 256, 32768 |
      | the length of a name in the bytes | 32, 64, 128, 256        |
      | the length of the user data       | 32, 64, 128, 256        |
      | the number of ignored bytes       | 32, 64, 128, 256        |
      | the number of topics in the bytes | 32, 64, 128, 256        |
      | a false number of topics          | 256, 32768, 65536       |

  Scenario: Random subscriptions
    Given 150 random requests
    When the subscription is decoded
    Then every answer is correct
