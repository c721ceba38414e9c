@points:10
Feature: The whole job

  Scenario: Random members that send bytes
    Given 50 random requests
    When the leader reads the bytes and assigns the partitions
    Then every answer is correct

  Scenario: A member that sends half a version
    Given topic "orders" has 1 partition
    And member "ann" sends
      """
      00
      """
    When the leader reads the bytes and assigns the partitions
    Then the leader refuses
