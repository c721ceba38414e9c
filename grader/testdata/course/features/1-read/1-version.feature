@points:5
Feature: The version

  Scenario: Version 1
    Given the bytes "00 01 00 00 00 01 00 01 61 ff ff ff ff"
    When the subscription is decoded
    Then the version is 1
