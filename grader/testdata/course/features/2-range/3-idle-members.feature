@points:5
Feature: Idle members
  Read: starter/README.md#idle-members

  @mistake:empty-members-dropped
  Scenario: A member that wants nothing
    Given topic "orders" has 1 partition
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to nothing
    When the leader assigns the partitions
    Then member "bob" owns nothing
