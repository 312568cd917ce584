"""A producer and a group consumer of librdkafka with default settings. RollingRestartIT reads what they print.

usage: python3 librdkafka-clients.py BOOTSTRAP TOPIC    (runs until standard input ends)
"""
import itertools
import select
import sys

from confluent_kafka import Consumer, Producer

bootstrap, topic = sys.argv[1:]
producer = Producer({"bootstrap.servers": bootstrap})
consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": topic, "auto.offset.reset": "earliest"})
consumer.subscribe([topic])


def on_delivery(error, record):
    if error:
        print("failed", int(record.key()), error, flush=True)
    else:
        print("acknowledged", int(record.key()), flush=True)


for number in itertools.count():
    producer.produce(topic, key=str(number), value="x" * 100, on_delivery=on_delivery)
    producer.poll(0)
    for record in consumer.consume(1000, 0):
        if record.error():
            print("error", record.error(), flush=True)
        else:
            print("read", int(record.key()), flush=True)
    if select.select([sys.stdin], [], [], 0.02)[0]:
        break
