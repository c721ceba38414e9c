Feature: My examples
  Write down what you expect before you write your program. The command "example" tells you whether
  you are correct, and which example to write next. The command "steps" lists all sentences to use.

  Scenario: Two members share four partitions
    Given topic "orders" has 4 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | ann    | 0 1    |
      | bob    | 2 3    |
