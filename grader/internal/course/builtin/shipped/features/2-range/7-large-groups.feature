@points:6
Feature: Large groups
  The rule is the same for 300 members and 3,000 partitions.
  Read: starter/README.md#large-groups

  Scenario: 300 members and 3,000 partitions
    Given topic "orders" has 3000 partitions
    And 300 members "m-000" to "m-299" subscribe to "orders"
    When the leader assigns the partitions
    Then every member is in the answer
    And every partition of "orders" is owned by exactly one member
    And member "m-000" owns partitions 0-9 of "orders"
    And member "m-299" owns partitions 2990-2999 of "orders"

  Scenario: 300 members and 300 partitions
    Given topic "orders" has 300 partitions
    And 300 members "m-000" to "m-299" subscribe to "orders"
    When the leader assigns the partitions
    Then every member is in the answer
    And every partition of "orders" is owned by exactly one member
    And member "m-000" owns partition 0 of "orders"
    And member "m-299" owns partition 299 of "orders"

  Scenario: One member for 300 partitions
    Given topic "orders" has 300 partitions
    And member "c1" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c1     | 0-299  |

  Scenario: Three members for 999 partitions
    Given topic "orders" has 999 partitions
    And member "c1" subscribes to "orders"
    And member "c2" subscribes to "orders"
    And member "c3" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders  |
      | c1     | 0-332   |
      | c2     | 333-665 |
      | c3     | 666-998 |
