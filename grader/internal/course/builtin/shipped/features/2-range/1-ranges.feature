@points:6
Feature: Cutting a topic into ranges
  With n partitions and m subscribers, each subscriber gets a range of n div m partitions in a row.
  The first n mod m ranges are one partition longer. Every partition has exactly one owner.
  Read: starter/README.md#cutting-a-topic-into-ranges

  @mistake:one-based-partitions
  Scenario: One partition for one member
    Given topic "orders" has 1 partition
    And member "c1" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c1     | 0      |

  @mistake:one-partition-each
  Scenario: One member gets all partitions
    Given topic "orders" has 10 partitions
    And member "c1" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c1     | 0-9    |

  @mistake:one-takes-all @mistake:everybody-gets-everything @mistake:same-entry-for-all
  Scenario: As many partitions as members
    Given topic "orders" has 3 partitions
    And member "c1" subscribes to "orders"
    And member "c2" subscribes to "orders"
    And member "c3" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c1     | 0      |
      | c2     | 1      |
      | c3     | 2      |

  @mistake:overlapping-ranges
  Scenario: Six partitions for two members
    Each member gets three partitions in a row, not every second one.

    Given topic "orders" has 6 partitions
    And member "c1" subscribes to "orders"
    And member "c2" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c1     | 0 1 2  |
      | c2     | 3 4 5  |

  @mistake:start-ignores-remainder
  Scenario: Three partitions for two members
    Given topic "orders" has 3 partitions
    And member "c1" subscribes to "orders"
    And member "c2" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c1     | 0 1    |
      | c2     | 2      |

  @mistake:leftovers-dealt-out
  Scenario: Seven partitions for three members
    Given topic "orders" has 7 partitions
    And member "c1" subscribes to "orders"
    And member "c2" subscribes to "orders"
    And member "c3" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c1     | 0 1 2  |
      | c2     | 3 4    |
      | c3     | 5 6    |

  # sarama once gave 2, 1 and 2 partitions here, because it rounded multiples of 5/3.
  @mistake:fractional-ranges
  Scenario: Five partitions for three members
    Given topic "T" has 5 partitions
    And member "M1" subscribes to "T"
    And member "M2" subscribes to "T"
    And member "M3" subscribes to "T"
    When the leader assigns the partitions
    Then the assignment is
      | member | T   |
      | M1     | 0 1 |
      | M2     | 2 3 |
      | M3     | 4   |

  # kafka-go once rounded 5/4 up to 2, and gave 2, 2, 1 and 0 partitions.
  @mistake:remainder-dropped
  Scenario: Five partitions for four members
    Given topic "t" has 5 partitions
    And member "m1" subscribes to "t"
    And member "m2" subscribes to "t"
    And member "m3" subscribes to "t"
    And member "m4" subscribes to "t"
    When the leader assigns the partitions
    Then the assignment is
      | member | t   |
      | m1     | 0 1 |
      | m2     | 2   |
      | m3     | 3   |
      | m4     | 4   |

  @mistake:remainder-to-one
  Scenario: Eleven partitions for four members
    Three members get one extra partition each. One member does not get all three.

    Given topic "orders" has 11 partitions
    And member "c1" subscribes to "orders"
    And member "c2" subscribes to "orders"
    And member "c3" subscribes to "orders"
    And member "c4" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c1     | 0-2    |
      | c2     | 3-5    |
      | c3     | 6-8    |
      | c4     | 9 10   |

  @mistake:round-robin-within-topic
  Scenario: A hundred partitions for seven members
    Each member gets 14 partitions, and the first two get one more.

    Given topic "orders" has 100 partitions
    And these members, in order of arrival
      | member | subscribes to |
      | c1     | orders        |
      | c2     | orders        |
      | c3     | orders        |
      | c4     | orders        |
      | c5     | orders        |
      | c6     | orders        |
      | c7     | orders        |
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c1     | 0-14   |
      | c2     | 15-29  |
      | c3     | 30-43  |
      | c4     | 44-57  |
      | c5     | 58-71  |
      | c6     | 72-85  |
      | c7     | 86-99  |

  # kafka-go once rounded 213/66 up to 4. Twelve members got nothing, and one got a single partition.
  @mistake:ceil-chunks
  Scenario: 66 members for 213 partitions
    Given topic "t" has 213 partitions
    And 66 members "m-00" to "m-65" subscribe to "t"
    When the leader assigns the partitions
    Then every partition of "t" is owned by exactly one member
    And member "m-14" owns partitions 56-59 of "t"
    And member "m-15" owns partitions 60-62 of "t"
    And member "m-65" owns partitions 210-212 of "t"

  # That c3 needs an entry, although it gets nothing, is left to the rule "Members with nothing".
  @mistake:remainder-to-last
  Scenario: Two partitions for three members
    Given topic "orders" has 2 partitions
    And member "c1" subscribes to "orders"
    And member "c2" subscribes to "orders"
    And member "c3" subscribes to "orders"
    When the leader assigns the partitions
    Then member "c1" owns partition 0 of "orders"
    And member "c2" owns partition 1 of "orders"
    And every partition of "orders" is owned by exactly one member
