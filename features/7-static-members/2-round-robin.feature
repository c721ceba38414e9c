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

  # A comparison must put the static member first on either side, and take the instance id alone, as text.
  Scenario: Static members arrive before, between and after the others, in the circle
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

  # A key that joins both ids, or that has "z" in place of a missing instance id, gives another order.
  Scenario: One instance id begins with another, in the circle
    Given topic "orders" has 3 partitions
    And member "ann" subscribes to "orders"
    And static member "bob" with instance id "zzzz-1" subscribes to "orders"
    And static member "cat" with instance id "zzzz" subscribes to "orders"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | orders |
      | cat    | 0      |
      | bob    | 1      |
      | ann    | 2      |

  # A second sort that only puts static members first must be stable. Go's sort.Slice is so for up to 12 members.
  Scenario: One static member among many others, in the circle
    Given topic "orders" has 13 partitions
    And 12 members "m-01" to "m-12" subscribe to "orders"
    And static member "zoe" with instance id "i-1" subscribes to "orders"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | orders |
      | zoe    | 0      |
      | m-01   | 1      |
      | m-02   | 2      |
      | m-03   | 3      |
      | m-04   | 4      |
      | m-05   | 5      |
      | m-06   | 6      |
      | m-07   | 7      |
      | m-08   | 8      |
      | m-09   | 9      |
      | m-10   | 10     |
      | m-11   | 11     |
      | m-12   | 12     |
