Feature: What a student answers to the questions, one after the other

  Scenario: Two members share four partitions
    Given topic "orders" has 4 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | ann    | 0 1    |
      | bob    | 2 3    |

  Scenario: Three partitions
    Given topic "orders" has 3 partitions
    And member "ann" subscribes to "orders"
    And member "bob" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | ann    | 0 1    |
      | bob    | 2      |

  Scenario: Which comes first
    Given topic "orders" has 2 partitions
    And member "consumer-2" subscribes to "orders"
    And member "consumer-10" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member      | orders |
      | consumer-10 | 0      |
      | consumer-2  | 1      |

  Scenario: Two topics
    Given topic "a" has 3 partitions
    And topic "b" has 3 partitions
    And member "ann" subscribes to "a", "b"
    And member "bob" subscribes to "a", "b"
    When the leader assigns the partitions
    Then the assignment is
      | member | a   | b   |
      | ann    | 0 1 | 0 1 |
      | bob    | 2   | 2   |

  Scenario: One does not want it
    Given topic "a" has 6 partitions
    And member "ann" subscribes to "a"
    And member "bob" subscribes to "a"
    And member "cat" subscribes to nothing
    When the leader assigns the partitions
    Then the assignment is
      | member | a     |
      | ann    | 0 1 2 |
      | bob    | 3 4 5 |
      | cat    |       |

  Scenario: Not in the list
    Given topic "a" has 1 partition
    And member "ann" subscribes to "a", "b"
    When the leader assigns the partitions
    Then the assignment is
      | member | a |
      | ann    | 0 |

  Scenario: Twice
    Given topic "a" has 4 partitions
    And member "ann" subscribes to "a", "a"
    And member "bob" subscribes to "a"
    When the leader assigns the partitions
    Then the assignment is
      | member | a   |
      | ann    | 0 1 |
      | bob    | 2 3 |

  Scenario: Two names
    Given the bytes "00 00 00 00 00 02 00 01 61 00 01 62 ff ff ff ff"
    When the subscription is decoded
    Then the topics are "a", "b"

  Scenario: Length -1
    Given the bytes "00 00 00 00 00 00 ff ff ff ff"
    When the subscription is decoded
    Then the user data is null

  Scenario: Length 0
    Given the bytes "00 00 00 00 00 00 00 00 00 00"
    When the subscription is decoded
    Then the user data is empty

  Scenario: More bytes
    Given the bytes "00 00 00 00 00 00 ff ff ff ff 01 02"
    When the subscription is decoded
    Then there are no topics

  Scenario: Version 9
    Given the bytes "00 09 00 00 00 00 ff ff ff ff"
    When the subscription is decoded
    Then the version is 9

  Scenario: Half a name
    Given the bytes "00 00 00 00 00 01 00 02 61"
    When the subscription is decoded
    Then the bytes are refused

  Scenario: Two bytes for one letter
    Given the bytes "00 00 00 00 00 01 00 02 c3 a9 ff ff ff ff"
    When the subscription is decoded
    Then the topics are "é"
