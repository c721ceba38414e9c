@points:0
Feature: Static members

  Scenario: A static member comes first
    Given topic "orders" has 2 partitions
    And member "ann" subscribes to "orders"
    And static member "bob" with instance id "i" subscribes to "orders"
    When the leader assigns the partitions
    Then member "bob" owns partition 0 of "orders"
