@points:10
Feature: The whole job

  Scenario: Random members that send bytes
    Given 50 random requests
    When the leader reads the bytes and assigns the partitions
    Then every answer is correct
