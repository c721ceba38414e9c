@points:6
Feature: Large groups
  The rule is the same for a thousand members and ten thousand partitions. The answer must still come
  within two seconds.

  Scenario: A thousand members and ten thousand partitions
    Given topic "orders" has 10000 partitions
    And 1000 members "m-0000" to "m-0999" subscribe to "orders"
    When the leader assigns the partitions
    Then every member is in the answer
    And every partition of "orders" is owned by exactly one member
    And member "m-0000" owns partitions 0-9 of "orders"
    And member "m-0999" owns partitions 9990-9999 of "orders"

  Scenario: A thousand members and a thousand partitions
    Given topic "orders" has 1000 partitions
    And 1000 members "m-0000" to "m-0999" subscribe to "orders"
    When the leader assigns the partitions
    Then every member is in the answer
    And every partition of "orders" is owned by exactly one member
    And member "m-0000" owns partition 0 of "orders"
    And member "m-0999" owns partition 999 of "orders"

  Scenario: One member for ten thousand partitions
    Given topic "orders" has 10000 partitions
    And member "c1" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c1     | 0-9999 |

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
