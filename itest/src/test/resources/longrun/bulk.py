"""librdkafka and kafka-python for FiltersAtFullSizeIT. BulkClient describes the commands and the files.

usage: python3 bulk.py LIBRARY BOOTSTRAP COMMAND TOPIC FILE NUMBER
"""
import itertools
import sys

library, bootstrap, command, topic, file, number = sys.argv[1:]


def write_librdkafka(records):
    from confluent_kafka import Producer
    errors = []
    producer = Producer({"bootstrap.servers": bootstrap, "linger.ms": 1000, "enable.idempotence": True})
    for time, key, value in records:
        producer.produce(topic, value, key, int(number), timestamp=int(time), on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    assert not any(errors), set(map(str, errors))


def write_kafka_python(records):
    from kafka import KafkaProducer
    producer = KafkaProducer(bootstrap_servers=bootstrap, batch_size=1_000_000, linger_ms=60_000)
    results = [producer.send(topic, value, key, partition=int(number), timestamp_ms=int(time)) for time, key, value in records]
    producer.flush()
    for result in results:
        result.get()


def read_librdkafka():
    from confluent_kafka import OFFSET_BEGINNING, Consumer, TopicPartition
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": "unused", "enable.auto.commit": False, "check.crcs": True})
    consumer.assign([TopicPartition(topic, one, OFFSET_BEGINNING) for one in consumer.list_topics(topic).topics[topic].partitions])
    while True:
        record = consumer.poll()
        assert not record.error(), record.error()
        yield record.partition(), record.offset(), record.value(), record.headers() or []


def read_kafka_python():
    from kafka import KafkaConsumer
    # Without a native library, it computes checksums in Python.
    for record in KafkaConsumer(topic, bootstrap_servers=bootstrap, auto_offset_reset="earliest", check_crcs=False):
        yield record.partition, record.offset, record.value, record.headers


write, read = (write_librdkafka, read_librdkafka) if library == "LIBRDKAFKA" else (write_kafka_python, read_kafka_python)
if command == "write":
    with open(file, "rb") as lines:
        write(line.split() for line in lines)
else:
    with open(file, "wb") as lines:
        for partition, offset, value, headers in itertools.islice(read(), int(number)):
            lines.write(b" ".join([b"%d %d" % (partition, offset), value, *(text for _, text in headers)]) + b"\n")
