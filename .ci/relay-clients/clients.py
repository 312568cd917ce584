"""librdkafka, kafka-python and aiokafka for .ci/relay, which describes them. The topic's name chooses the library."""
import asyncio
import itertools
import logging
import os
import ssl
import sys
import threading
import time
from collections.abc import Callable

TOPIC = sys.argv[1]
BOOTSTRAP, AUTHORITY, PASSWORD, VALUE = (os.environ[name] for name in ("BOOTSTRAP", "AUTHORITY", "PASSWORD", "VALUE"))
LOGIN = {"bootstrap_servers": BOOTSTRAP, "client_id": TOPIC, "security_protocol": "SASL_SSL", "sasl_mechanism": "PLAIN",
         "sasl_plain_username": "alice", "sasl_plain_password": PASSWORD, "ssl_context": ssl.create_default_context(cafile=AUTHORITY)}


def now_ms() -> int:
    return time.time_ns() // 1_000_000


def report(*words: object) -> None:
    os.write(1, (" ".join(word.decode() if isinstance(word, bytes) else str(word) for word in words) + "\n").encode())


def write(send: Callable[[bytes, int], object]) -> None:
    for number in itertools.count():
        try:
            send(b"%d" % number, number % 4)
            report("acked", number, now_ms())
        except Exception as error:
            report("failed", repr(error))
        time.sleep(0.1)


def start_writing(send: Callable[[bytes, int], object]) -> None:
    threading.Thread(target=write, args=(send,), daemon=True).start()


def run_librdkafka() -> None:
    from confluent_kafka import Consumer, KafkaException, Producer

    login = {"bootstrap.servers": BOOTSTRAP, "client.id": TOPIC, "security.protocol": "SASL_SSL", "sasl.mechanism": "PLAIN",
             "sasl.username": "alice", "sasl.password": PASSWORD, "ssl.ca.location": AUTHORITY}
    producer = Producer(login | {"enable.idempotence": True})

    def send(key: bytes, partition: int) -> None:
        errors: list[object] = []
        producer.produce(TOPIC, VALUE, key, partition, on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        if errors != [None]:
            raise KafkaException(*errors)

    start_writing(send)
    consumer = Consumer(login | {"group.id": TOPIC, "auto.offset.reset": "earliest"})
    consumer.subscribe([TOPIC])
    while True:
        for one in consumer.consume():
            report(*(["failed", one.error()] if one.error() else ["read", one.key(), now_ms(), one.partition(), one.offset(), one.value()]))


def run_kafka_python() -> None:
    from kafka import KafkaConsumer, KafkaProducer

    producer = KafkaProducer(enable_idempotence=True, **LOGIN)
    start_writing(lambda key, partition: producer.send(TOPIC, VALUE.encode(), key, partition=partition).get())
    # Its heartbeat thread can take the response to a login from its main thread. Both then wait for the timeout, by default 305 s.
    for one in KafkaConsumer(TOPIC, group_id=TOPIC, auto_offset_reset="earliest", request_timeout_ms=30_000, **LOGIN):
        report("read", one.key, now_ms(), one.partition, one.offset, one.value)


async def run_aiokafka() -> None:
    from aiokafka import AIOKafkaConsumer, AIOKafkaProducer

    loop = asyncio.get_running_loop()
    async with AIOKafkaProducer(enable_idempotence=True, **LOGIN) as producer:
        start_writing(lambda key, partition: asyncio.run_coroutine_threadsafe(
            producer.send_and_wait(TOPIC, VALUE.encode(), key, partition), loop).result())
        async with AIOKafkaConsumer(TOPIC, group_id=TOPIC, auto_offset_reset="earliest", **LOGIN) as consumer:
            async for one in consumer:
                report("read", one.key, now_ms(), one.partition, one.offset, one.value)


logging.basicConfig(level=logging.WARNING)
{"librdkafka": run_librdkafka, "kafka-python": run_kafka_python, "aiokafka": lambda: asyncio.run(run_aiokafka())}[TOPIC]()
