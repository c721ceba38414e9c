@points:0
Feature: Members that are skipped
  If the next member does not subscribe to the topic of a partition, go on until you find one that does.
  It gets the partition, and after it comes the member that follows it.
  Read: starter/beyond.md#members-that-are-skipped

  @mistake:skipped-partition-lost
  Scenario: Each of two members wants another topic
    Given topic "a" has 1 partition
    And topic "b" has 1 partition
    And member "ann" subscribes to "b"
    And member "bob" subscribes to "a"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | a | b |
      | ann    |   | 0 |
      | bob    | 0 |   |

  @mistake:turn-by-subscriber-count
  Scenario: All members sit in one circle
    Partition 0 of "b" goes to cat, because she comes after bob. Then ann is next.

    Given topic "a" has 2 partitions
    And topic "b" has 3 partitions
    And member "ann" subscribes to "a", "b"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "b"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | a | b   |
      | ann    | 0 | 1   |
      | bob    | 1 |     |
      | cat    |   | 0 2 |

  Scenario: The last member is skipped
    The turn then goes on with the first one.

    Given topic "a" has 3 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "b"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | a   |
      | ann    | 0 2 |
      | bob    | 1   |
      | cat    |     |

  # A program that looks for a subscriber until it finds one never ends here.
  Scenario: Nobody wants a topic
    Given topic "a" has 2 partitions
    And topic "b" has 2 partitions
    And member "ann" subscribes to "b"
    And member "bob" subscribes to "b"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | b |
      | ann    | 0 |
      | bob    | 1 |

  @mistake:turn-by-subscriber-count
  Scenario: After a skip, the turn goes on from the new owner
    ann is skipped, and bob gets "a". So cat is next, not bob.

    Given topic "a" has 1 partition
    And topic "b" has 3 partitions
    And member "ann" subscribes to "b"
    And member "bob" subscribes to "a", "b"
    And member "cat" subscribes to "b"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | a | b |
      | ann    |   | 1 |
      | bob    | 0 | 2 |
      | cat    |   | 0 |

  Scenario: Two members in a row are skipped
    Given topic "a" has 2 partitions
    And member "ann" subscribes to nothing
    And member "bob" subscribes to nothing
    And member "cat" subscribes to "a"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | a   |
      | ann    |     |
      | bob    |     |
      | cat    | 0 1 |

  Scenario: A topic that nobody wants does not use up a turn
    Given topic "a" has 1 partition
    And topic "b" has 1 partition
    And topic "c" has 1 partition
    And member "ann" subscribes to "a", "c"
    And member "bob" subscribes to "a", "c"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | a | c |
      | ann    | 0 |   |
      | bob    |   | 0 |

  Scenario: A topic that is listed twice, and one without metadata
    Given topic "a" has 4 partitions
    And member "ann" subscribes to "a", "a"
    And member "bob" subscribes to "ghosts", "a"
    When the leader assigns the partitions with strategy "roundrobin"
    Then the assignment is
      | member | a   |
      | ann    | 0 2 |
      | bob    | 1 3 |
