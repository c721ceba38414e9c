@points:6
Feature: Bytes of real clients
  Kafka clients in several languages have sent these subscriptions. Each file is one test. The .json
  file beside it says which client it was, and what the bytes mean.

  Scenario: Subscriptions of real clients
    Given each subscription in "golden/*.bin"
    When the subscription is decoded
    Then every answer is correct
