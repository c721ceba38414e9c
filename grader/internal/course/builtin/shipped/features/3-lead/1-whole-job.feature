@points:5
Feature: The whole job of the leader
  The leader gets the bytes of every member. It reads them, divides each topic, and answers for all
  members.
  Read: starter/README.md#the-whole-job-of-the-leader

  Scenario: Two members, one topic
    Given topic "a" has 4 partitions
    And member "c1" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    And member "c2" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    When the leader reads the bytes and assigns the partitions
    Then the assignment is
      | member | a   |
      | c1     | 0 1 |
      | c2     | 2 3 |

  Scenario: The first member gets the extra partition
    Given topic "a" has 3 partitions
    And member "c1" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    And member "c2" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    When the leader reads the bytes and assigns the partitions
    Then the assignment is
      | member | a   |
      | c1     | 0 1 |
      | c2     | 2   |

  Scenario: Ids are text, not numbers
    Given topic "a" has 2 partitions
    And member "consumer-10" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    And member "consumer-2" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    When the leader reads the bytes and assigns the partitions
    Then the assignment is
      | member      | a |
      | consumer-10 | 0 |
      | consumer-2  | 1 |

  Scenario: Members are sorted, however they arrive
    Given topic "a" has 2 partitions
    And member "c2" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    And member "c1" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    When the leader reads the bytes and assigns the partitions
    Then the assignment is
      | member | a |
      | c1     | 0 |
      | c2     | 1 |

  Scenario: Each topic is divided on its own
    Given topic "a" has 2 partitions
    And topic "b" has 2 partitions
    And member "c1" sends
      """
      00 00                version 0
      00 00 00 02          two topics
      00 01 61             "a"
      00 01 62             "b"
      00 00 00 01 2a       user data: 1 byte
      """
    And member "c2" sends
      """
      00 00                version 0
      00 00 00 02          two topics
      00 01 62             "b"
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    When the leader reads the bytes and assigns the partitions
    Then the assignment is
      | member | a | b |
      | c1     | 0 | 0 |
      | c2     | 1 | 1 |

  Scenario: The totals are not equal
    Each topic starts with the first member again.

    Given topic "a" has 3 partitions
    And topic "b" has 3 partitions
    And member "c1" sends
      """
      00 00                version 0
      00 00 00 02          two topics
      00 01 61             "a"
      00 01 62             "b"
      00 00 00 01 2a       user data: 1 byte
      """
    And member "c2" sends
      """
      00 00                version 0
      00 00 00 02          two topics
      00 01 61             "a"
      00 01 62             "b"
      00 00 00 01 2a       user data: 1 byte
      """
    When the leader reads the bytes and assigns the partitions
    Then the assignment is
      | member | a   | b   |
      | c1     | 0 1 | 0 1 |
      | c2     | 2   | 2   |

  Scenario: Only subscribers get a topic
    Given topic "a" has 2 partitions
    And topic "b" has 2 partitions
    And member "c1" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    And member "c2" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 62             "b"
      00 00 00 01 2a       user data: 1 byte
      """
    When the leader reads the bytes and assigns the partitions
    Then the assignment is
      | member | a   | b   |
      | c1     | 0 1 |     |
      | c2     |     | 0 1 |

  Scenario: A topic without metadata goes to nobody
    Given topic "b" has 2 partitions
    And member "c1" sends
      """
      00 00                version 0
      00 00 00 02          two topics
      00 01 61             "a"
      00 01 62             "b"
      00 00 00 01 2a       user data: 1 byte
      """
    And member "c2" sends
      """
      00 00                version 0
      00 00 00 02          two topics
      00 01 61             "a"
      00 01 62             "b"
      00 00 00 01 2a       user data: 1 byte
      """
    When the leader reads the bytes and assigns the partitions
    Then the assignment is
      | member | b |
      | c1     | 0 |
      | c2     | 1 |

  Scenario: A member with nothing is in the answer
    Given topic "a" has 1 partition
    And member "c1" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    And member "c2" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      00 00 00 01 2a       user data: 1 byte
      """
    And member "c3" sends
      """
      00 00                version 0
      00 00 00 00          no topics
      00 00 00 01 2a       user data: 1 byte
      """
    When the leader reads the bytes and assigns the partitions
    Then the assignment is
      | member | a |
      | c1     | 0 |
      | c2     |   |
      | c3     |   |

  Scenario: A length of -1 is not a huge number
    Given topic "a" has 2 partitions
    And member "c1" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      ff ff ff ff          user data: null
      """
    And member "c2" sends
      """
      00 00                version 0
      00 00 00 01          one topic
      00 01 61             "a"
      ff ff ff ff          user data: null
      """
    When the leader reads the bytes and assigns the partitions
    Then the assignment is
      | member | a |
      | c1     | 0 |
      | c2     | 1 |

  # A program that searches the bytes for topic names finds "orders" in both members.
  Scenario: A topic name in the user data
    Given topic "audit" has 2 partitions
    And topic "orders" has 2 partitions
    And member "c1" sends
      """
      00 00                           version 0
      00 00 00 01                     one topic
      00 05 61 75 64 69 74            "audit"
      00 00 00 06 6f 72 64 65 72 73   user data: the text "orders"
      """
    And member "c2" sends
      """
      00 00                     version 0
      00 00 00 01               one topic
      00 06 6f 72 64 65 72 73   "orders"
      00 00 00 01 2a            user data: 1 byte
      """
    When the leader reads the bytes and assigns the partitions
    Then the assignment is
      | member | audit | orders |
      | c1     | 0 1   |        |
      | c2     |       | 0 1    |

  Scenario: Five versions in one group
    Given topic "orders" has 10 partitions
    And member "c0" sends
      """
      00 00                     version 0
      00 00 00 01               one topic
      00 06 6f 72 64 65 72 73   "orders"
      00 00 00 01 2a            user data: 1 byte
      """
    And member "c1" sends
      """
      00 01                     version 1
      00 00 00 01               one topic
      00 06 6f 72 64 65 72 73   "orders"
      00 00 00 01 2a            user data: 1 byte
      00 00 00 00               owned partitions: none
      """
    And member "c2" sends
      """
      00 02                     version 2
      00 00 00 01               one topic
      00 06 6f 72 64 65 72 73   "orders"
      00 00 00 01 2a            user data: 1 byte
      00 00 00 01               owned partitions: of one topic
      00 06 6f 72 64 65 72 73   "orders"
      00 00 00 01               one of them
      00 00 00 08               partition 8
      00 00 00 03               generation 3
      """
    And member "c3" sends
      """
      00 03                     version 3
      00 00 00 01               one topic
      00 06 6f 72 64 65 72 73   "orders"
      00 00 00 01 00            user data: 1 byte
      00 00 00 00               owned partitions: none
      ff ff ff ff               generation -1
      00 02 65 75               rack "eu"
      """
    And member "c4" sends
      """
      00 63                     version 99
      00 00 00 01               one topic
      00 06 6f 72 64 65 72 73   "orders"
      00 00 00 01 2a            user data: 1 byte
      00 00 00 00               owned partitions: none
      ff ff ff ff               generation -1
      ff ff                     rack: null
      ca fe                     fields that version 99 may have
      """
    When the leader reads the bytes and assigns the partitions
    Then the assignment is
      | member | orders |
      | c0     | 0 1    |
      | c1     | 2 3    |
      | c2     | 4 5    |
      | c3     | 6 7    |
      | c4     | 8 9    |
