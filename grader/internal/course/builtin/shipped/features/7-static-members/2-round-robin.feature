@points:0
Feature: Static members in round-robin
  The members sit in the circle in the same order as in range: first the static ones, then the others.
  Read: starter/beyond.md#static-members-in-round-robin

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

  Scenario: A static member is skipped like any other
    Given topic "a" has 1 partition
    And topic "b" has 2 partitions
    And member "ann" subscribes to "a", "b"
    And static member "bob" with instance id "z-1" subscribes to "b"
    And member "cat" subscribes to "a", "b"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | a | b |
      | bob    |   | 1 |
      | ann    | 0 |   |
      | cat    |   | 0 |

  Scenario: Upper case comes first in instance ids too, in the circle
    Given topic "orders" has 2 partitions
    And static member "c2" with instance id "Zoe" subscribes to "orders"
    And static member "c1" with instance id "adam" subscribes to "orders"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | orders |
      | c2     | 0      |
      | c1     | 1      |
