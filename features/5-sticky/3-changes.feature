@points:0
Feature: What is not true any more
  What a member had before can be out of date. Every assignment has to be correct for the group as it is
  now.
  Read: starter/beyond.md#what-is-not-true-any-more

  Scenario: A member has left a topic
    Given topic "a" has 1 partition
    And topic "b" has 1 partition
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a", "b"
    And the members had these partitions before
      | member | b |
      | ann    | 0 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: A topic is gone
    Given topic "a" has 1 partition
    And member "ann" subscribes to "a", "b"
    And member "bob" subscribes to "a", "b"
    And the members had these partitions before
      | member | a | b |
      | ann    | 0 | 0 |
    When the leader assigns the partitions with strategy "sticky"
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
    When the leader assigns the partitions with strategy "sticky"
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
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: An old claim counts if there is no newer one
    Given topic "a" has 3 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "a"
    And the members had these partitions before
      | member | a |
      | ann    | 2 |
      | bob    | 1 |
      | cat    | 0 |
    And member "ann" had its partitions in generation 1
    And member "bob" had its partitions in generation 1
    And member "cat" had its partitions in generation 2
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: Nobody wants a topic any more
    Given topic "a" has 2 partitions
    And topic "b" has 1 partition
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And the members had these partitions before
      | member | b |
      | ann    | 0 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: What a member cannot keep does not count for the balance
    Given topic "a" has 3 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And the members had these partitions before
      | member | a | gone |
      | ann    |   | 0-2  |
      | bob    | 0 |      |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  # A program that stops at the first topic that is gone moves the rest, in whatever order it takes the topics.
  Scenario: A member keeps what is still true, although the rest is not
    Given topic "m" has 5 partitions
    And member "ann" subscribes to "m"
    And member "bob" subscribes to "m"
    And member "cat" subscribes to "m"
    And member "dan" subscribes to "m"
    And member "eve" subscribes to "m"
    And the members had these partitions before
      | member | a | b | m | y | z |
      | ann    | 0 | 0 | 4 | 0 | 0 |
      | bob    | 1 | 1 | 3 | 1 | 1 |
      | cat    | 2 | 2 | 2 | 2 | 2 |
      | dan    | 3 | 3 | 1 | 3 | 3 |
      | eve    | 4 | 4 | 0 | 4 | 4 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules
