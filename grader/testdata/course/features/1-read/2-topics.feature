@points:5
Feature: The topics
  Read: starter/README.md#the-topics

  Scenario: Letters that take two bytes
    Given the bytes "00 00 00 00 00 01 00 03 c3 a9 61 ff ff ff ff"
    When the subscription is decoded
    Then the topics are "éa"

  @mistake:first-topic-only
  Scenario: Two topics
    Given the bytes "00 00 00 00 00 02 00 01 61 00 01 62 ff ff ff ff"
    When the subscription is decoded
    Then the topics are "a", "b"

  Scenario: A name that is cut short
    Given the bytes "00 00 00 00 00 01 00 02 61"
    When the subscription is decoded
    Then the bytes are refused
