@points:0
Feature: Static members in range
  Static members come first, sorted by their instance id. The others follow, sorted by member id.
  Read: starter/beyond.md#static-members-in-range

  Scenario: Static members are sorted by instance id
    A restart changes the member id, but not the instance id. So the member keeps its partitions.

    Given topic "t0" has 3 partitions
    And topic "t1" has 3 partitions
    And static member "C3" with instance id "I0" subscribes to "t0", "t1"
    And static member "C2" with instance id "I1" subscribes to "t0", "t1"
    When the leader assigns the partitions
    Then the assignment is
      | member | t0  | t1  |
      | C3     | 0 1 | 0 1 |
      | C2     | 2   | 2   |

  Scenario: Static members come before the others
    "Z" comes first although its instance id starts with "z": it is never compared with "A".

    Given topic "t" has 3 partitions
    And member "A" subscribes to "t"
    And static member "Z" with instance id "z-inst" subscribes to "t"
    When the leader assigns the partitions
    Then the assignment is
      | member | t   |
      | Z      | 0 1 |
      | A      | 2   |

  Scenario: Two static members and two others
    Given topic "orders" has 4 partitions
    And member "b" subscribes to "orders"
    And static member "d" with instance id "i-2" subscribes to "orders"
    And member "a" subscribes to "orders"
    And static member "c" with instance id "i-10" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c      | 0      |
      | d      | 1      |
      | a      | 2      |
      | b      | 3      |

  Scenario: A static member that subscribes to one topic of two
    Given topic "orders" has 3 partitions
    And topic "audit" has 3 partitions
    And static member "z" with instance id "i-1" subscribes to "audit"
    And member "a" subscribes to "orders"
    And member "b" subscribes to "orders", "audit"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders | audit |
      | z      |        | 0 1   |
      | a      | 0 1    |       |
      | b      | 2      | 2     |

  Scenario: Upper case comes first in instance ids too
    Given topic "orders" has 2 partitions
    And static member "c1" with instance id "adam" subscribes to "orders"
    And static member "c2" with instance id "Zoe" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c2     | 0      |
      | c1     | 1      |

  # A comparison must put the static member first on either side, and take the instance id alone, as text.
  Scenario: Static members arrive before, between and after the others
    Given topic "orders" has 5 partitions
    And static member "eve" with instance id "i-10" subscribes to "orders"
    And member "bob" subscribes to "orders"
    And static member "cat" with instance id "i-2" subscribes to "orders"
    And member "ann" subscribes to "orders"
    And static member "dan" with instance id "i-1" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | dan    | 0      |
      | eve    | 1      |
      | cat    | 2      |
      | ann    | 3      |
      | bob    | 4      |

  # A key that joins both ids, or that has "z" in place of a missing instance id, gives another order.
  Scenario: One instance id begins with another
    Given topic "orders" has 3 partitions
    And member "ann" subscribes to "orders"
    And static member "bob" with instance id "zzzz-1" subscribes to "orders"
    And static member "cat" with instance id "zzzz" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | cat    | 0      |
      | bob    | 1      |
      | ann    | 2      |

  # A second sort that only puts static members first must be stable. Go's sort.Slice is so for up to 12 members.
  Scenario: One static member among many others
    Given topic "orders" has 13 partitions
    And 12 members "m-01" to "m-12" subscribe to "orders"
    And static member "zoe" with instance id "i-1" subscribes to "orders"
    When the leader assigns the partitions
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
