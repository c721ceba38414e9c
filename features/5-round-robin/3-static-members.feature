@points:0 @bonus
Feature: Static members come first
  This is the same order as in the range rule. These tests do not count.
  Read: starter/beyond.md#static-members-come-first

  Scenario: Static members take their turns before the others
    Given topic "orders" has 4 partitions
    And member "ann" subscribes to "orders"
    And static member "bob" with instance id "z-2" subscribes to "orders"
    And member "cat" subscribes to "orders"
    And static member "dan" with instance id "z-1" subscribes to "orders"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | orders |
      | dan    | 0      |
      | bob    | 1      |
      | ann    | 2      |
      | cat    | 3      |
