@points:0
Feature: Round-robin

  Scenario: Random groups in turn
    Given 50 random requests
    When the leader assigns the partitions with strategy "roundrobin"
    Then every answer is correct
