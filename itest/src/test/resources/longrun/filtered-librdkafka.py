"""librdkafka for FilteredClientsIT. ScriptClient describes the commands and the output.

usage: python3 filtered-librdkafka.py BOOTSTRAP PADDING
"""
import os
import sys
import threading
import traceback

from confluent_kafka import Consumer, KafkaException, Producer

bootstrap, padding = sys.argv[1:]
producers = {}


def report(*words):
    os.write(1, (" ".join(words) + "\n").encode())


def connect(mode, codec, topic):
    settings = {"bootstrap.servers": bootstrap, "compression.type": codec, "batch.num.messages": 4, "enable.idempotence": mode != "plain"}
    if mode == "transactional":
        settings["transactional.id"] = f"librdkafka-{codec}"
    producer = Producer(settings)
    producer.list_topics(topic)  # or the first record waits a second for the metadata
    if mode == "transactional":
        producer.init_transactions()
    return producer


def write(mode, codec, topic, partition, end, *keys):
    if (mode, codec) not in producers:
        producers[mode, codec] = connect(mode, codec, topic)
    producer = producers[mode, codec]
    errors = {}

    def on_delivery(error, record):
        if error:
            errors[record.key().decode()] = error

    if mode == "transactional":
        producer.begin_transaction()
    for key in keys:
        try:
            producer.produce(topic, key=key, value=key + padding, partition=int(partition), on_delivery=on_delivery)
        except KafkaException as transaction_has_failed:
            errors[key] = transaction_has_failed
    while producer.flush(0.01):
        # A failed transaction sends no more. Its abort purges only once, and waits for a batch that is queued again later.
        if errors and mode == "transactional":
            producer.purge(in_flight=False)
    if mode == "transactional" and (errors or end == "abort"):
        producer.abort_transaction()
    elif mode == "transactional":
        producer.commit_transaction()
    if errors and mode == "transactional":
        del producers[mode, codec]  # it keeps its epoch, so the gap in its sequence would fail the next transaction
    for key, error in errors.items():
        report("failed", key, str(error))


def consume(topic):
    try:
        consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": topic, "auto.offset.reset": "earliest",
                             "isolation.level": "read_committed", "max.partition.fetch.bytes": 4096, "check.crcs": True})
        consumer.subscribe([topic])
        while True:
            for record in consumer.consume(1000, 0.05):
                if record.error():
                    raise KafkaException(record.error())
                report("read", record.key().decode(), record.value().decode())
    except Exception:
        traceback.print_exc()
        os._exit(1)


for line in sys.stdin:
    command, *arguments = line.split()
    if command == "subscribe":
        threading.Thread(target=consume, args=arguments, daemon=True).start()
    else:
        write(*arguments)
        report("written")
