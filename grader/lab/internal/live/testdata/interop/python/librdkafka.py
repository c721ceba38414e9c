"""Joins a group with librdkafka: BROKERS GROUP TOPIC..."""
import json
import sys
import threading

from confluent_kafka import Consumer


def print_line(value):
    print(json.dumps(value), flush=True)


brokers, group, *topics = sys.argv[1:]
input_ended = threading.Event()
threading.Thread(target=lambda: (sys.stdin.read(), input_ended.set()), daemon=True).start()


def assigned(consumer, partitions):
    by_topic = {}
    for p in partitions:
        by_topic.setdefault(p.topic, []).append(p.partition)
    print_line({"assigned": by_topic})


consumer = Consumer({
    "bootstrap.servers": brokers, "group.id": group, "client.id": "librdkafka", "auto.offset.reset": "earliest",
    "partition.assignment.strategy": "range", "heartbeat.interval.ms": 200, "session.timeout.ms": 10000,
    "topic.metadata.refresh.interval.ms": 1000,
})
consumer.subscribe(topics, on_assign=assigned)
while not input_ended.is_set():
    message = consumer.poll(0.1)
    if message is not None and not message.error():
        print_line({"read": {"topic": message.topic(), "partition": message.partition(), "offset": message.offset()}})
consumer.close()
