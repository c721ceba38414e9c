@points:50
Feature: One member

  Scenario: Ann alone
    Given topic "a" has 1 partition
    And member "ann" subscribes to "a"
    When the leader assigns the partitions
    Then member "ann" owns partition 0 of "a"
