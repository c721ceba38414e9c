@points:6
Feature: Order of the members
  Sort the subscribers of a topic by member id. An id is text: compare it character by character, even
  if it contains numbers. Capital letters come first. The order of arrival does not matter.
  Read: starter/README.md#order-of-the-members

  @mistake:numeric-member-order
  Scenario: Consumer 10 comes before consumer 2
    Given topic "orders" has 2 partitions
    And member "consumer-2" subscribes to "orders"
    And member "consumer-10" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member      | orders |
      | consumer-10 | 0      |
      | consumer-2  | 1      |

  @mistake:arrival-order
  Scenario: The order of arrival does not matter
    Given topic "orders" has 3 partitions
    And member "carol" subscribes to "orders"
    And member "alice" subscribes to "orders"
    And member "bob" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | alice  | 0      |
      | bob    | 1      |
      | carol  | 2      |

  @mistake:descending-order
  Scenario: From a to c, not from c to a
    Given topic "orders" has 3 partitions
    And member "a" subscribes to "orders"
    And member "b" subscribes to "orders"
    And member "c" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | a      | 0      |
      | b      | 1      |
      | c      | 2      |

  @mistake:case-insensitive-order
  Scenario: Capital letters come before small letters
    Given topic "orders" has 2 partitions
    And member "adam" subscribes to "orders"
    And member "Zoe" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | Zoe    | 0      |
      | adam   | 1      |

  @mistake:case-insensitive-order
  Scenario: Ids that differ only in capital letters
    Given topic "orders" has 4 partitions
    And member "b" subscribes to "orders"
    And member "a" subscribes to "orders"
    And member "B" subscribes to "orders"
    And member "A" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | A      | 0      |
      | B      | 1      |
      | a      | 2      |
      | b      | 3      |

  @mistake:numeric-member-order
  Scenario: Ids with several numbers
    Given topic "orders" has 2 partitions
    And member "host-10-consumer-20" subscribes to "orders"
    And member "host-2-consumer-3" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member              | orders |
      | host-10-consumer-20 | 0      |
      | host-2-consumer-3   | 1      |

  @mistake:descending-order
  Scenario: The first difference decides, not the last number
    Given topic "orders" has 2 partitions
    And member "host-1-consumer-9" subscribes to "orders"
    And member "host-2-consumer-1" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member            | orders |
      | host-1-consumer-9 | 0      |
      | host-2-consumer-1 | 1      |

  Scenario: A leading zero is a character
    Given topic "orders" has 2 partitions
    And member "consumer-1" subscribes to "orders"
    And member "consumer-02" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member      | orders |
      | consumer-02 | 0      |
      | consumer-1  | 1      |

  @mistake:nondeterministic
  Scenario: Twelve numbered consumers
    Given topic "orders" has 12 partitions
    And these members, in order of arrival
      | member      | subscribes to |
      | consumer-1  | orders        |
      | consumer-2  | orders        |
      | consumer-3  | orders        |
      | consumer-4  | orders        |
      | consumer-5  | orders        |
      | consumer-6  | orders        |
      | consumer-7  | orders        |
      | consumer-8  | orders        |
      | consumer-9  | orders        |
      | consumer-10 | orders        |
      | consumer-11 | orders        |
      | consumer-12 | orders        |
    When the leader assigns the partitions
    Then the assignment is
      | member      | orders |
      | consumer-1  | 0      |
      | consumer-10 | 1      |
      | consumer-11 | 2      |
      | consumer-12 | 3      |
      | consumer-2  | 4      |
      | consumer-3  | 5      |
      | consumer-4  | 6      |
      | consumer-5  | 7      |
      | consumer-6  | 8      |
      | consumer-7  | 9      |
      | consumer-8  | 10     |
      | consumer-9  | 11     |

  Scenario: An id comes before longer ids that start with it
    So "c" is first. A hyphen comes before a digit.

    Given topic "orders" has 3 partitions
    And member "c1" subscribes to "orders"
    And member "c-1" subscribes to "orders"
    And member "c" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c      | 0      |
      | c-1    | 1      |
      | c1     | 2      |

  # librdkafka creates such ids.
  Scenario: Digits come before letters
    Given topic "orders" has 3 partitions
    And member "rdkafka-a44a06d5-640d-4553-ab25-2084e03fa716" subscribes to "orders"
    And member "rdkafka-988a4c09-c889-4781-b647-f77f73dfe33e" subscribes to "orders"
    And member "7th-reader" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member                                       | orders |
      | 7th-reader                                   | 0      |
      | rdkafka-988a4c09-c889-4781-b647-f77f73dfe33e | 1      |
      | rdkafka-a44a06d5-640d-4553-ab25-2084e03fa716 | 2      |

  Scenario: Letters with accents come last
    Given topic "orders" has 3 partitions
    And member "émile" subscribes to "orders"
    And member "zoe" subscribes to "orders"
    And member "eva" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | eva    | 0      |
      | zoe    | 1      |
      | émile  | 2      |
