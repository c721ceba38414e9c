@points:6
Feature: Members with nothing
  A member that gets no partitions is still a member. It must be in the answer, with nothing assigned.
  If the group has no members, the assignment is empty.
  Read: starter/README.md#members-with-nothing

  # A user of Confluent's client for .NET thought that the idle member was a bug.
  Scenario: Two members for one partition
    Given topic "t" has 1 partition
    And member "i1" subscribes to "t"
    And member "i2" subscribes to "t"
    When the leader assigns the partitions
    Then the assignment is
      | member | t |
      | i1     | 0 |
      | i2     |   |

  # sarama once left the two idle members out of its answer.
  Scenario: Three members for one partition
    Given topic "t" has 1 partition
    And member "a" subscribes to "t"
    And member "b" subscribes to "t"
    And member "c" subscribes to "t"
    When the leader assigns the partitions
    Then the assignment is
      | member | t |
      | a      | 0 |
      | b      |   |
      | c      |   |

  # In Spring Cloud Stream, the fourth member once got a partition that already had an owner.
  Scenario: Four members for three partitions
    Given topic "t" has 3 partitions
    And member "c1" subscribes to "t"
    And member "c2" subscribes to "t"
    And member "c3" subscribes to "t"
    And member "c4" subscribes to "t"
    When the leader assigns the partitions
    Then the assignment is
      | member | t |
      | c1     | 0 |
      | c2     | 1 |
      | c3     | 2 |
      | c4     |   |

  # A program that takes no topics for all topics gives "c3" the second partition. One that divides
  # all topics together gives it to "c2", and has lost points for that mistake in other rules.
  @mistake:empty-members-dropped
  Scenario: A member that subscribes to nothing
    Given topic "orders" has 2 partitions
    And topic "audit" has 0 partitions
    And member "c1" subscribes to "orders"
    And member "c2" subscribes to "audit"
    And member "c3" subscribes to nothing
    When the leader assigns the partitions
    Then every member is in the answer
    And member "c3" owns nothing

  # A program that does not look at the subscriptions yet must not pass this rule by luck. It could
  # lose the rule again with a correct step, when it begins to look at them.
  Scenario: Two members with a topic each, and one without
    Given topic "audit" has 1 partition
    And topic "orders" has 1 partition
    And member "c1" subscribes to "audit"
    And member "c2" subscribes to "orders"
    And member "c3" subscribes to nothing
    When the leader assigns the partitions
    Then the assignment is
      | member | audit | orders |
      | c1     | 0     |        |
      | c2     |       | 0      |
      | c3     |       |        |

  Scenario: A member whose only topic has 0 partitions
    Given topic "a" has 1 partition
    And topic "b" has 0 partitions
    And member "c1" subscribes to "a", "b"
    And member "c2" subscribes to "b"
    When the leader assigns the partitions
    Then the assignment is
      | member | a | b |
      | c1     | 0 |   |
      | c2     |   |   |

  @mistake:empty-members-dropped
  Scenario: Three reasons to get nothing
    "c2" comes after the only partition is gone, the topic of "c3" does not exist, and "c4" wants none.

    Given topic "orders" has 1 partition
    And member "c1" subscribes to "orders"
    And member "c2" subscribes to "orders"
    And member "c3" subscribes to "nowhere"
    And member "c4" subscribes to nothing
    When the leader assigns the partitions
    Then every member is in the answer
    And member "c1" owns partition 0 of "orders"

  # Two public assignors return early if there is no topic, and so lose the members.
  Scenario: A member, but no topics
    Given the cluster metadata holds no topics
    And member "c1" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member |
      | c1     |

  Scenario: No topics, and no member wants any
    Given the cluster metadata holds no topics
    And member "c1" subscribes to nothing
    And member "c2" subscribes to nothing
    When the leader assigns the partitions
    Then the assignment is
      | member |
      | c1     |
      | c2     |

  Scenario: No members and no topics
    Given the cluster metadata holds no topics
    And the group has no members
    When the leader assigns the partitions
    Then the assignment is empty
