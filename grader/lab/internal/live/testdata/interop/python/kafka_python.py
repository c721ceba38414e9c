"""Joins a group with kafka-python: BROKERS GROUP TOPIC..."""
import json
import sys
import threading

from kafka import ConsumerRebalanceListener, KafkaConsumer
from kafka.coordinator.assignors.range import RangePartitionAssignor


def print_line(value):
    print(json.dumps(value), flush=True)


brokers, group, *topics = sys.argv[1:]
input_ended = threading.Event()
threading.Thread(target=lambda: (sys.stdin.read(), input_ended.set()), daemon=True).start()


class Listener(ConsumerRebalanceListener):
    def on_partitions_revoked(self, revoked):
        pass

    def on_partitions_assigned(self, assigned):
        by_topic = {}
        for p in sorted(assigned):
            by_topic.setdefault(p.topic, []).append(p.partition)
        print_line({"assigned": by_topic})


consumer = KafkaConsumer(
    bootstrap_servers=brokers, group_id=group, client_id="kafka-python", auto_offset_reset="earliest",
    partition_assignment_strategy=[RangePartitionAssignor], heartbeat_interval_ms=200, session_timeout_ms=10000,
    metadata_max_age_ms=1000)
consumer.subscribe(topics, listener=Listener())
while not input_ended.is_set():
    for records in consumer.poll(timeout_ms=100).values():
        for r in records:
            print_line({"read": {"topic": r.topic, "partition": r.partition, "offset": r.offset}})
consumer.close()
