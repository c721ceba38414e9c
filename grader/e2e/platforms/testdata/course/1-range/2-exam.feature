@hidden @points:10
Feature: The zebra exam

  Scenario: Three zebras for two members
    Given topic "zebras" has 3 partitions
    And member "a" subscribes to "zebras"
    And member "b" subscribes to "zebras"
    When the leader assigns the partitions
    Then the assignment is
      | member | zebras |
      | a      | 0-1    |
      | b      | 2      |
