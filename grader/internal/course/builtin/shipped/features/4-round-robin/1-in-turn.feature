@points:0
Feature: Each member in turn
  Sort the topics, their partitions and the members. Hand out the partitions one by one, like cards.
  The next topic goes on where the one before it has stopped.
  Read: starter/beyond.md#each-member-in-turn

  Scenario: One member gets everything
    Given topic "orders" has 3 partitions
    And member "ann" subscribes to "orders"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | orders |
      | ann    | 0-2    |

  Scenario: Two members take turns
    Given topic "orders" has 5 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | orders |
      | ann    | 0 2 4  |
      | bob    | 1 3    |

  @mistake:turn-starts-over
  Scenario: The next topic goes on where the last one stopped
    With the range rule, ann has 6 partitions and bob has 3. Here it is 5 and 4.

    Given topic "a" has 3 partitions
    And topic "b" has 3 partitions
    And topic "c" has 3 partitions
    And member "ann" subscribes to "a", "b", "c"
    And member "bob" subscribes to "a", "b", "c"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | a   | b   | c   |
      | ann    | 0 2 | 1   | 0 2 |
      | bob    | 1   | 0 2 | 1   |

  Scenario: After a full round the first member is next
    Given topic "a" has 2 partitions
    And topic "b" has 1 partition
    And member "ann" subscribes to "a", "b"
    And member "bob" subscribes to "a", "b"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | a | b |
      | ann    | 0 | 0 |
      | bob    | 1 |   |

  @mistake:topic-arrival-order
  Scenario: The topics are sorted by name
    Given topic "sales" has 1 partition
    And topic "audit" has 1 partition
    And member "ann" subscribes to "sales", "audit"
    And member "bob" subscribes to "sales", "audit"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | audit | sales |
      | ann    | 0     |       |
      | bob    |       | 0     |

  Scenario: Upper case comes first in topic names too
    Given topic "audit" has 1 partition
    And topic "Sales" has 1 partition
    And member "ann" subscribes to "audit", "Sales"
    And member "bob" subscribes to "audit", "Sales"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | Sales | audit |
      | ann    | 0     |       |
      | bob    |       | 0     |

  @mistake:partitions-as-text
  Scenario: Partition 10 comes after partition 9
    Given topic "orders" has 11 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | orders       |
      | ann    | 0 2 4 6 8 10 |
      | bob    | 1 3 5 7 9    |

  Scenario: The members are sorted by id, as text
    Given topic "orders" has 4 partitions
    And member "c2" subscribes to "orders"
    And member "c10" subscribes to "orders"
    And member "b" subscribes to "orders"
    And member "Z" subscribes to "orders"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | orders |
      | Z      | 0      |
      | b      | 1      |
      | c10    | 2      |
      | c2     | 3      |

  Scenario: More members than partitions
    Given topic "orders" has 1 partition
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | orders |
      | ann    | 0      |
      | bob    |        |
