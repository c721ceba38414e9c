@points:50
Feature: One message

  Scenario: Version 1
    Given the bytes "00 01 00 00 00 01 00 01 61 00 00 00 01 2a"
    When the subscription is decoded
    Then the version is 1
