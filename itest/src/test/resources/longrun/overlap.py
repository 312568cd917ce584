"""librdkafka and kafka-python for ForgottenProducersIT. OverlappingWriter describes the input and the output.

usage: python3 overlap.py LIBRARY BOOTSTRAP TOPIC
"""
import re
import sys

library, bootstrap, topic = sys.argv[1:]


def write_librdkafka(records):
    errors = []
    for partition, time, value in records:
        producer.produce(topic, value, partition=int(partition), timestamp=int(time), on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    assert not any(errors), set(map(str, errors))


def write_kafka_python(records):
    for result in [producer.send(topic, value.encode(), partition=int(partition), timestamp_ms=int(time)) for partition, time, value in records]:
        result.get()


if library == "LIBRDKAFKA":
    from confluent_kafka import Producer
    producer, write = Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True, "batch.num.messages": 1}), write_librdkafka
else:
    from kafka import KafkaProducer
    producer, write = KafkaProducer(bootstrap_servers=bootstrap, acks="all", retries=100), write_kafka_python
for line in sys.stdin:
    write(record.split(":") for record in re.split("[ ,]", line.strip()))
    print("written", flush=True)
