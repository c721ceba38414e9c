@points:6
Feature: Topics without metadata
  Only the list of topics says how many partitions a topic has. A topic that is missing there is
  assigned to nobody, even if members subscribe to it.
  Read: starter/README.md#topics-without-metadata

  @mistake:unknown-topic-assigned
  Scenario: One topic with metadata and one without
    Given topic "orders" has 2 partitions
    And member "c1" subscribes to "ghosts", "orders"
    And member "c2" subscribes to "orders", "ghosts"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c1     | 0      |
      | c2     | 1      |

  # This happens when a topic has just been created, or deleted.
  @mistake:unknown-topic-assigned
  Scenario: A member with a missing topic still gets its other topics
    Given topic "orders" has 1 partition
    And member "c1" subscribes to "ghosts", "orders", "zombies"
    When the leader assigns the partitions
    Then the assignment is
      | member | orders |
      | c1     | 0      |

  # A program that does not look at the subscriptions yet must not pass this rule by luck. It could
  # lose the rule again with a correct step, when it begins to look at them.
  Scenario: Only one member wants the missing topic
    Given topic "audit" has 1 partition
    And topic "orders" has 1 partition
    And member "c1" subscribes to "audit", "ghosts"
    And member "c2" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | audit | orders |
      | c1     | 0     |        |
      | c2     |       | 0      |

  # Kafka Streams once crashed because a topic had no list of partitions. Now it skips such a topic.
  Scenario: A topic with 0 partitions
    Given topic "a" has 0 partitions
    And topic "b" has 2 partitions
    And member "c1" subscribes to "a", "b"
    And member "c2" subscribes to "a", "b"
    When the leader assigns the partitions
    Then the assignment is
      | member | a | b |
      | c1     |   | 0 |
      | c2     |   | 1 |

  Scenario: "Orders" and "orders" are different topics
    Given topic "Orders" has 2 partitions
    And member "c1" subscribes to "Orders", "orders"
    And member "c2" subscribes to "orders", "Orders"
    When the leader assigns the partitions
    Then the assignment is
      | member | Orders |
      | c1     | 0      |
      | c2     | 1      |

  Scenario: A topic name that is not ASCII
    Given topic "größe" has 2 partitions
    And member "c1" subscribes to "größe"
    And member "c2" subscribes to "größe"
    When the leader assigns the partitions
    Then the assignment is
      | member | größe |
      | c1     | 0     |
      | c2     | 1     |

  Scenario: A topic name of 249 characters
    Given topic "warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse" has 2 partitions
    And member "c1" subscribes to "warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse"
    And member "c2" subscribes to "warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse"
    When the leader assigns the partitions
    Then member "c1" owns partition 0 of "warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse"
    And member "c2" owns partition 1 of "warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse-7.warehouse"
