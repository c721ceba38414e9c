@points:0
Feature: The balance comes first
  No member has two partitions more than another that could take one of them. This counts all topics
  together. There can be several correct answers, so these tests look at the rules.
  Read: starter/beyond.md#the-balance-comes-first

  # Any balanced answer must pass this rule, even one that ignores what the members had before.

  Scenario: A new group shares all partitions
    With the range rule, ann has 6 partitions and bob has 3. Here nobody has more than 5.

    Given topic "a" has 3 partitions
    And topic "b" has 3 partitions
    And topic "c" has 3 partitions
    And member "ann" subscribes to "a", "b", "c"
    And member "bob" subscribes to "a", "b", "c"
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: A topic that only one member wants
    Only ann can have "a". So "b" has to go to bob, although ann wants it, too.

    Given topic "a" has 1 partition
    And topic "b" has 1 partition
    And member "ann" subscribes to "a", "b"
    And member "bob" subscribes to "b"
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  @mistake:unbalanced-members
  Scenario: A member joins
    ann has to give something up.

    Given topic "orders" has 4 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    And the members had these partitions before
      | member | orders |
      | ann    | 0-3    |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  @mistake:unbalanced-members
  Scenario: Two members join
    Given topic "orders" has 6 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    And member "cat" subscribes to "orders"
    And the members had these partitions before
      | member | orders |
      | ann    | 0-5    |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: More members than partitions
    Given topic "orders" has 1 partition
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  # A program that moves partitions as long as somebody has nothing never ends here.
  Scenario: Each topic has more subscribers than partitions
    Given topic "a" has 1 partition
    And topic "b" has 1 partition
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "b"
    And member "dan" subscribes to "b"
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: Nobody can help the member with the most
    cat has to keep all three. But ann can still give one to bob.

    Given topic "a" has 2 partitions
    And topic "b" has 3 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "b"
    And the members had these partitions before
      | member | a   | b   |
      | ann    | 0 1 |     |
      | cat    |     | 0-2 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: Nobody can help the member with the fewest
    Given topic "a" has 6 partitions
    And topic "b" has 1 partition
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "b"
    And the members had these partitions before
      | member | a   | b |
      | ann    | 0-3 |   |
      | bob    | 4 5 |   |
      | cat    |     | 0 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: A member has left a group with different topics
    Its partitions are free. Only ann can take those of "a".

    Given topic "a" has 3 partitions
    And topic "b" has 3 partitions
    And member "ann" subscribes to "a", "b"
    And member "bob" subscribes to "b"
    And the members had these partitions before
      | member | a | b |
      | ann    | 0 | 0 |
      | bob    |   | 1 |
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: A chain of shared topics
    Given topic "a" has 2 partitions
    And topic "b" has 2 partitions
    And topic "c" has 2 partitions
    And member "ann" subscribes to "a", "b"
    And member "bob" subscribes to "b", "c"
    And member "cat" subscribes to "c"
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: The last topic spoils the balance
    Only ann can have "b". So she has to give up what she got of "a".

    Given topic "a" has 4 partitions
    And topic "b" has 4 partitions
    And member "ann" subscribes to "a", "b"
    And member "bob" subscribes to "a"
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: The member with the most is not the one that has to give
    cat has to keep all seven. Only ann can have "b", so all of "a" has to go to bob.

    Given topic "a" has 4 partitions
    And topic "b" has 4 partitions
    And topic "c" has 7 partitions
    And member "ann" subscribes to "a", "b"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to "c"
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules

  Scenario: A topic that nobody wants, and one without metadata
    Given topic "a" has 2 partitions
    And topic "b" has 2 partitions
    And member "ann" subscribes to "b", "ghosts"
    And member "bob" subscribes to "b"
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules
