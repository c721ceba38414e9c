@points:0
Feature: The balance

  Scenario: A member joins
    Given topic "orders" has 4 partitions
    And 2 members "c1" to "c2" subscribe to "orders"
    And the members had these partitions before
      | member | orders |
      | c1     | 0-3    |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules
