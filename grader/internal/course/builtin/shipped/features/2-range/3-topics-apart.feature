@points:6
Feature: Each topic on its own
  Divide each topic as if it were the only one, and start again with its first subscriber. So the
  first members get the extra partition of every topic. That looks unfair, but it is the range rule.
  Read: starter/README.md#each-topic-on-its-own

  @mistake:one-topic-per-member
  Scenario: Three topics with three partitions each, for two members
    The first member gets six partitions, and the second gets three.

    Given topic "a" has 3 partitions
    And topic "b" has 3 partitions
    And topic "c" has 3 partitions
    And member "m1" subscribes to "a", "b", "c"
    And member "m2" subscribes to "a", "b", "c"
    When the leader assigns the partitions
    Then the assignment is
      | member | a   | b   | c   |
      | m1     | 0 1 | 0 1 | 0 1 |
      | m2     | 2   | 2   | 2   |

  # librdkafka once left some topics out when there were more topics than members.
  @mistake:global-assignment
  Scenario: More topics than members
    Given topic "t0" has 2 partitions
    And topic "t1" has 2 partitions
    And topic "t2" has 2 partitions
    And member "c0" subscribes to "t0", "t1", "t2"
    And member "c1" subscribes to "t0", "t1", "t2"
    When the leader assigns the partitions
    Then the assignment is
      | member | t0 | t1 | t2 |
      | c0     | 0  | 0  | 0  |
      | c1     | 1  | 1  | 1  |

  # sarama once sorted the members in a different order for each topic.
  @mistake:position-carried-over
  Scenario: Both extra partitions go to the first member
    Given topic "T1" has 3 partitions
    And topic "T2" has 3 partitions
    And member "M1" subscribes to "T1", "T2"
    And member "M2" subscribes to "T1", "T2"
    When the leader assigns the partitions
    Then the assignment is
      | member | T1  | T2  |
      | M1     | 0 1 | 0 1 |
      | M2     | 2   | 2   |

  @mistake:round-robin-across-topics
  Scenario: The second topic starts with the first member again
    Given topic "a" has 5 partitions
    And topic "b" has 2 partitions
    And member "m1" subscribes to "a", "b"
    And member "m2" subscribes to "a", "b"
    When the leader assigns the partitions
    Then the assignment is
      | member | a   | b |
      | m1     | 0-2 | 0 |
      | m2     | 3 4 | 1 |

  @mistake:position-carried-over
  Scenario: Five and two partitions for four members
    Given topic "T1" has 5 partitions
    And topic "T2" has 2 partitions
    And member "C1" subscribes to "T1", "T2"
    And member "C2" subscribes to "T1", "T2"
    And member "C3" subscribes to "T1", "T2"
    And member "C4" subscribes to "T1", "T2"
    When the leader assigns the partitions
    Then the assignment is
      | member | T1  | T2 |
      | C1     | 0 1 | 0  |
      | C2     | 2   | 1  |
      | C3     | 3   |    |
      | C4     | 4   |    |

  @mistake:round-robin-across-topics
  Scenario: A large topic and a small one
    Given topic "clicks" has 13 partitions
    And topic "refunds" has 1 partition
    And member "m1" subscribes to "clicks", "refunds"
    And member "m2" subscribes to "refunds", "clicks"
    When the leader assigns the partitions
    Then the assignment is
      | member | clicks | refunds |
      | m1     | 0-6    | 0       |
      | m2     | 7-12   |         |

  @mistake:one-topic-per-member
  Scenario: A single member gets all of its topics
    Given topic "a" has 1 partition
    And topic "b" has 2 partitions
    And topic "c" has 3 partitions
    And member "m1" subscribes to "c", "a", "b"
    When the leader assigns the partitions
    Then the assignment is
      | member | a | b   | c   |
      | m1     | 0 | 0 1 | 0-2 |

  @mistake:least-loaded-first
  Scenario: Topics listed from Z to A
    Given these topics
      | topic | partitions |
      | zebra | 3          |
      | mouse | 3          |
      | ant   | 3          |
    And member "c1" subscribes to "ant", "mouse", "zebra"
    And member "c2" subscribes to "ant", "mouse", "zebra"
    When the leader assigns the partitions
    Then the assignment is
      | member | ant | mouse | zebra |
      | c1     | 0 1 | 0 1   | 0 1   |
      | c2     | 2   | 2     | 2     |

  @mistake:least-loaded-first
  Scenario: Topics of different sizes, in no order
    Given topic "orders" has 2 partitions
    And topic "audit" has 1 partition
    And topic "zones" has 2 partitions
    And topic "clicks" has 5 partitions
    And member "c1" subscribes to "zones", "clicks", "audit", "orders"
    And member "c2" subscribes to "clicks", "audit", "orders", "zones"
    And member "c3" subscribes to "orders", "zones", "audit", "clicks"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders | audit | zones | clicks |
      | c1     | 0      | 0     | 0     | 0 1    |
      | c2     | 1      |       | 1     | 2 3    |
      | c3     |        |       |       | 4      |
