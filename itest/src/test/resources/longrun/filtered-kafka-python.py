"""kafka-python for FilteredClientsIT. ScriptClient describes the commands and the output.

usage: python3 filtered-kafka-python.py BOOTSTRAP PADDING
"""
import functools
import os
import sys
import threading
import traceback

from kafka import KafkaConsumer, KafkaProducer
from kafka.errors import KafkaError

bootstrap, padding = sys.argv[1:]


def report(*words):
    os.write(1, (" ".join(words) + "\n").encode())


@functools.cache
def producer_of(codec):
    """By default, it does not retry."""
    return KafkaProducer(bootstrap_servers=bootstrap, compression_type=None if codec == "none" else codec,
                         batch_size=600, linger_ms=5, retries=1000)


def write(_mode, codec, topic, partition, _end, *keys):
    producer = producer_of(codec)
    results = {key: producer.send(topic, (key + padding).encode(), key.encode(), partition=int(partition)) for key in keys}
    for key, result in results.items():
        try:
            result.get()
        except KafkaError as error:
            report("failed", key, repr(error))


def consume(topic):
    try:
        for record in KafkaConsumer(topic, bootstrap_servers=bootstrap, group_id=topic, auto_offset_reset="earliest",
                                    max_partition_fetch_bytes=4096):
            report("read", record.key.decode(), record.value.decode())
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
