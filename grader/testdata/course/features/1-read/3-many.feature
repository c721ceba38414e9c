@points:10
Feature: Many subscriptions

  Scenario: Subscriptions of real clients
    Given each subscription in "golden/*.bin"
    When the subscription is decoded
    Then every answer is correct

  Scenario: Random subscriptions
    Given 100 random requests
    When the subscription is decoded
    Then every answer is correct
