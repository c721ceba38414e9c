@points:5
Feature: Random tests

  Scenario: Random groups
    Given 100 random requests
    When the leader assigns the partitions
    Then every answer is correct
