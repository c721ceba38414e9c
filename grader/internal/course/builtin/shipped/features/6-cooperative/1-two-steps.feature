@points:0
Feature: Moves take two steps
  A partition that has to move first belongs to nobody. The group is asked again, and only then the
  new owner gets it. After three rounds at most, every partition must have an owner.
  Read: starter/beyond.md#moves-take-two-steps

  Scenario: A new group is ready at once
    Given topic "orders" has 5 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then the assignment keeps the rules

  @mistake:moved-at-once
  Scenario: A member joins
    First round: ann gives up two partitions, and bob has to wait. Second round: bob gets them.

    Given topic "orders" has 4 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    And the members had these partitions before
      | member | orders |
      | ann    | 0-3    |
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then the assignment keeps the rules

  @mistake:never-handed-over
  Scenario: Nothing has to move
    Given topic "orders" has 4 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    And the members had these partitions before
      | member | orders |
      | ann    | 1 3    |
      | bob    | 0 2    |
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then the assignment keeps the rules

  @mistake:never-handed-over
  Scenario: A member has left
    What is free goes to its new owner at once.

    Given topic "orders" has 6 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    And the members had these partitions before
      | member | orders |
      | ann    | 0 3    |
      | bob    | 1 4    |
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then the assignment keeps the rules

  @mistake:moved-at-once
  Scenario: A member has left a topic
    It still reads the partition, so bob has to wait for it.

    Given topic "a" has 1 partition
    And topic "b" has 1 partition
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a", "b"
    And the members had these partitions before
      | member | b |
      | ann    | 0 |
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then the assignment keeps the rules

  Scenario: Three members, and one of them is new
    Given topic "a" has 3 partitions
    And topic "b" has 3 partitions
    And member "ann" subscribes to "a", "b"
    And member "bob" subscribes to "a", "b"
    And member "cat" subscribes to "a", "b"
    And the members had these partitions before
      | member | a   | b   |
      | ann    | 0 2 | 1   |
      | bob    | 1   | 0 2 |
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then the assignment keeps the rules

  Scenario: One partition is new, and another has to move
    Nobody had partition 3, so it gets its owner in the first answer.

    Given topic "a" has 4 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And the members had these partitions before
      | member | a   |
      | ann    | 0-2 |
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then the assignment keeps the rules

  Scenario: Only the member with too much stops reading
    Given topic "a" has 6 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "a"
    And the members had these partitions before
      | member | a   |
      | ann    | 0 1 |
      | bob    | 2-5 |
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then the assignment keeps the rules

  Scenario: Two members say that they had the same partition
    bob has missed a rebalance. The higher generation is right, so ann keeps partition 1.

    Given topic "a" has 2 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And the members had these partitions before
      | member | a |
      | ann    | 1 |
      | bob    | 1 |
    And member "ann" had its partitions in generation 2
    And member "bob" had its partitions in generation 1
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then the assignment keeps the rules

  Scenario: The newer claim is that of the second member
    Given topic "a" has 2 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And the members had these partitions before
      | member | a |
      | ann    | 0 |
      | bob    | 0 |
    And member "ann" had its partitions in generation 9
    And member "bob" had its partitions in generation 10
    When the leader assigns the partitions with strategy "cooperative-sticky"
    Then the assignment keeps the rules
