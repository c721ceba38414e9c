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

  Scenario: Static members arrive before, between and after the others, in the circle
    A static member comes before any other, whichever of the two arrives first. Its instance id alone
    counts, as text: "i-1", "i-10", "i-2".

    Given topic "orders" has 5 partitions
    And static member "eve" with instance id "i-10" subscribes to "orders"
    And member "bob" subscribes to "orders"
    And static member "cat" with instance id "i-2" subscribes to "orders"
    And member "ann" subscribes to "orders"
    And static member "dan" with instance id "i-1" subscribes to "orders"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | orders |
      | dan    | 0      |
      | eve    | 1      |
      | cat    | 2      |
      | ann    | 3      |
      | bob    | 4      |
