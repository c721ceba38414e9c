@points:5
Feature: Order of the members
  Read: starter/README.md#order-of-the-members

  @mistake:numeric-member-order @mistake:arrival-order
  Scenario: Consumer 10 comes before consumer 2
    Given topic "orders" has 2 partitions
    And member "consumer-2" subscribes to "orders"
    And member "consumer-10" subscribes to "orders"
    When the leader assigns the partitions
    Then member "consumer-10" owns partition 0 of "orders"

  @mistake:descending-order
  Scenario: Ann comes before Bob
    Given topic "orders" has 2 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    When the leader assigns the partitions
    Then member "ann" owns partition 0 of "orders"
