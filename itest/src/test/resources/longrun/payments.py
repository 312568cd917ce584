"""Writes and reads payments with Confluent's serializers and deserializers: payments.py BOOTSTRAP REGISTRY.

Answers each line of JSON on its standard input with one such line. A request names a function of this script under "do",
and gives its arguments. Each format has a topic "payments-FORMAT" of three partitions, and three versions of its schema:
the second adds a currency before all other fields and a list of spare cards, and the third renames a card's number to pan.
"""

import functools
import json
import sys
import time
from typing import Any, Callable

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Message, Producer, TopicPartition
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, json_format, message_factory

Json = dict[str, Any]
Codec = tuple[Callable[[Json, SerializationContext], bytes], Callable[[bytes, SerializationContext], Json]]

BOOTSTRAP, REGISTRY = sys.argv[1:3]
CLIENT = SchemaRegistryClient({"url": REGISTRY, "timeout": 120})
BY_TOPIC = {"subject.name.strategy.type": "TOPIC"}
PARTITIONS = 3
LIMIT_S = 180


def number_field(version: int) -> str:
    return "pan" if version == 3 else "number"


def avro(version: int) -> Codec:
    def record(name: str, fields: Json) -> Json:
        return {"type": "record", "name": name, "fields": [{"name": key, "type": kind} for key, kind in fields.items()]}

    card = record("Card", {number_field(version): "string", "holder": "string"})
    fields: Json = {"id": "int", "card": card, "email": ["null", "string"], "pin": "int", "amount": "int"}
    if version > 1:
        fields = {"currency": "string", **fields, "spare": {"type": "array", "items": "Card"}}
    schema = json.dumps(record("Payment", fields))
    return AvroSerializer(CLIENT, schema, conf=BY_TOPIC), AvroDeserializer(CLIENT, conf=BY_TOPIC)


def json_schema(version: int) -> Codec:
    """The deserializer validates, so a masked record must keep the pattern."""

    def closed(fields: Json) -> Json:
        return {"type": "object", "properties": fields, "required": list(fields), "additionalProperties": False}

    text, integer = {"type": "string"}, {"type": "integer"}
    card = closed({number_field(version): {"type": "string", "pattern": "^[0-9]{16}$"}, "holder": text})
    fields: Json = {"id": integer, "card": card, "email": text, "pin": integer, "amount": integer}
    if version > 1:
        fields = {"currency": text, **fields, "spare": {"type": "array", "items": card}}
    schema = json.dumps({"$schema": "http://json-schema.org/draft-07/schema#", "title": "Payment", **closed(fields)})
    return JSONSerializer(schema, CLIENT, conf=BY_TOPIC), JSONDeserializer(None, schema_registry_client=CLIENT, conf=BY_TOPIC)


def protobuf(version: int) -> Codec:
    """Payment is the second message of its file, so the records carry its index."""
    file = descriptor_pb2.FileDescriptorProto(name="payment.proto", package="shop", syntax="proto3")
    card = file.message_type.add(name="Card").field
    card.add(name=number_field(version), number=1, type="TYPE_STRING")
    card.add(name="holder", number=2, type="TYPE_STRING")
    fields = file.message_type.add(name="Payment").field
    if version > 1:
        fields.add(name="currency", number=1, type="TYPE_STRING")
    fields.add(name="id", number=2, type="TYPE_INT32")
    fields.add(name="card", number=3, type="TYPE_MESSAGE", type_name=".shop.Card")
    fields.add(name="email", number=4, type="TYPE_STRING")
    fields.add(name="pin", number=5, type="TYPE_INT32")
    fields.add(name="amount", number=6, type="TYPE_INT32")
    if version > 1:
        fields.add(name="spare", number=7, type="TYPE_MESSAGE", type_name=".shop.Card", label="LABEL_REPEATED")
    payment = message_factory.GetMessages([file])["shop.Payment"]
    serializer, deserializer = ProtobufSerializer(payment, CLIENT, BY_TOPIC), ProtobufDeserializer(payment, BY_TOPIC)
    return (
        lambda value, context: serializer(payment(**value), context),
        lambda data, context: json_format.MessageToDict(
            deserializer(data, context), always_print_fields_with_no_presence=True, preserving_proto_field_name=True
        ),
    )


@functools.cache
def codec(topic: str, version: int) -> Codec:
    return {"payments-avro": avro, "payments-json": json_schema, "payments-protobuf": protobuf}[topic](version)


def login(user: str) -> Json:
    return {
        "bootstrap.servers": BOOTSTRAP,
        "security.protocol": "SASL_PLAINTEXT",
        "sasl.mechanism": "PLAIN",
        "sasl.username": user,
        "sasl.password": f"{user}-secret",
        "log_level": 0,
    }


def register(topic: str, version: int, value: Json) -> None:
    """A serializer registers its schema with the first value."""
    codec(topic, version)[0](value, SerializationContext(topic, MessageField.VALUE))


def write(topic: str, user: str, version: int, records: list[Json]) -> list[Json]:
    """Returns the error and the bytes of each. An odd key has its schema's id in a header."""
    producer = Producer({**login(user), "message.timeout.ms": LIMIT_S * 1000, "enable.idempotence": True})
    results: list[Json] = []
    for record in records:
        headers = {"version": str(version).encode(), "token": record["token"].encode()}
        data = None
        if record["value"] is not None:
            data = codec(topic, version)[0](record["value"], SerializationContext(topic, MessageField.VALUE))
            if record["key"] % 2 == 1:
                id_bytes = 7 if topic == "payments-protobuf" else 5
                headers["__value_schema_id"], data = data[:id_bytes], data[id_bytes:]
        result: Json = {"error": "no response", "bytes": as_text(data, list(headers.items()))}
        results.append(result)
        producer.produce(
            topic,
            data,
            str(record["key"]),
            partition=record["key"] % PARTITIONS,
            headers=headers,
            on_delivery=lambda error, _, result=result: result.update(error=error.name() if error else None),
        )
    producer.flush(LIMIT_S)
    return results


def read(topic: str, user: str) -> Json:
    """Reads each partition up to its end or its first error."""
    consumer = Consumer({**login(user), "group.id": user, "enable.auto.commit": False, "enable.partition.eof": True})
    consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING) for partition in range(PARTITIONS)])
    records: list[Json] = []
    ends: dict[int, str] = {}
    deadline = time.monotonic() + LIMIT_S
    while len(ends) < PARTITIONS and time.monotonic() < deadline:
        message = consumer.poll(1)
        if message is None:
            continue
        if message.error() is None:
            records.append(decoded(message))
        else:
            is_end = message.error().code() == KafkaError._PARTITION_EOF
            ends.setdefault(message.partition(), "end" if is_end else message.error().name())
    consumer.close()
    return {"records": sorted(records, key=lambda record: record["key"]), "ends": list(ends.values())}


def decoded(message: Message) -> Json:
    headers = dict(message.headers())
    context = SerializationContext(message.topic(), MessageField.VALUE, message.headers())
    deserialize = codec(message.topic(), int(headers["version"]))[1]
    return {
        "key": int(message.key()),
        "token": headers["token"].decode(),
        "value": None if message.value() is None else deserialize(message.value(), context),
        "bytes": as_text(message.value(), message.headers()),
    }


def as_text(data: bytes | None, headers: list[tuple[str, bytes]]) -> str:
    """One character for each byte of the value and the headers."""
    parts = [b"tombstone" if data is None else data] + [name.encode() + b"=" + value for name, value in headers]
    return b" ".join(parts).decode("latin-1")


def main() -> None:
    functions: dict[str, Callable[..., Any]] = {"register": register, "write": write, "read": read}
    for line in sys.stdin:
        request = json.loads(line)
        print(json.dumps(functions[request.pop("do")](**request)), flush=True)


main()
