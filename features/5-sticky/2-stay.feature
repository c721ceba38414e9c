@points:0
Feature: Partitions stay where they are
  A member keeps what it had, as long as the balance is as good as it can be.
  Read: starter/beyond.md#partitions-stay-where-they-are

  # A program that starts from nothing gives the partition to ann, because she comes first.
  @mistake:unneeded-move
  Scenario: Nothing changes
    Given topic "orders" has 1 partition
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    And the members had these partitions before
      | member | orders |
      | bob    | 0      |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  @mistake:unneeded-move
  Scenario: An order that nobody would choose
    Given topic "orders" has 6 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    And member "cat" subscribes to "orders"
    And the members had these partitions before
      | member | orders |
      | ann    | 1 5    |
      | bob    | 0 3    |
      | cat    | 2 4    |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: The larger share stays with the member that had it
    Given topic "orders" has 3 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    And the members had these partitions before
      | member | orders |
      | ann    | 1      |
      | bob    | 0 2    |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: A member has left
    The partitions that cat had are free. All others stay.

    Given topic "orders" has 6 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    And the members had these partitions before
      | member | orders |
      | ann    | 0 3    |
      | bob    | 1 4    |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: A topic has more partitions than before
    Given topic "orders" has 6 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    And the members had these partitions before
      | member | orders |
      | ann    | 1 3    |
      | bob    | 0 2    |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: Members that want different topics
    The balance is as good as it can be, so nothing moves.

    Given topic "a" has 2 partitions
    And topic "b" has 1 partition
    And member "ann" subscribes to "a", "b"
    And member "bob" subscribes to "a"
    And the members had these partitions before
      | member | a | b |
      | ann    | 1 | 0 |
      | bob    | 0 |   |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: Only the member with too much gives something up
    Given topic "a" has 6 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "a"
    And the members had these partitions before
      | member | a   |
      | ann    | 0 1 |
      | bob    | 2-5 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: The member with the most gives first
    One move is enough: from bob to cat.

    Given topic "a" has 5 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "a"
    And the members had these partitions before
      | member | a   |
      | ann    | 0 1 |
      | bob    | 2-4 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: Unequal shares that cannot be better
    Only cat wants "b", so no balance is better, and nothing moves.

    Given topic "a" has 2 partitions
    And topic "b" has 4 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "b"
    And the members had these partitions before
      | member | a | b   |
      | ann    | 1 |     |
      | bob    | 0 |     |
      | cat    |   | 0-3 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: Only one member can keep a larger share
    Given topic "a" has 4 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "a"
    And the members had these partitions before
      | member | a   |
      | ann    | 0 1 |
      | bob    | 2 3 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: Two members join, and the larger share stays
    Given topic "orders" has 7 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    And member "cat" subscribes to "orders"
    And the members had these partitions before
      | member | orders |
      | bob    | 0-6    |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: Two members have too much
    Count again after each move: ann and bob must take turns in giving.

    Given topic "a" has 10 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "a"
    And the members had these partitions before
      | member | a   |
      | ann    | 0-4 |
      | bob    | 5-9 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: The same member has to give twice
    Count again after each move: ann still has the most after the first, so bob keeps both of his.

    Given topic "a" has 6 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "a"
    And member "dan" subscribes to "a"
    And the members had these partitions before
      | member | a   |
      | ann    | 0-3 |
      | bob    | 4 5 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: Free partitions come before moves
    bob gets the two free partitions, so ann keeps both of hers.

    Given topic "a" has 2 partitions
    And topic "b" has 2 partitions
    And member "ann" subscribes to "a", "b"
    And member "bob" subscribes to "a", "b"
    And the members had these partitions before
      | member | b   |
      | ann    | 0 1 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: Partition 10 of "t" is not partition 0 of "t1"
    Joined into one key without a separator, both would be "t10".

    Given topic "t" has 11 partitions
    And topic "t1" has 1 partition
    And member "ann" subscribes to "t", "t1"
    And the members had these partitions before
      | member | t    |
      | ann    | 0-10 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules
