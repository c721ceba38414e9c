@points:30
Feature: The order of members

  Scenario: From a to b
    Given topic "orders" has 2 partitions
    And member "b" subscribes to "orders"
    And member "a" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | a      | 0      |
      | b      | 1      |
