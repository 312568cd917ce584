"""Writes with Confluent's serializers: serializers.py BOOTSTRAP REGISTRY FORMAT [AMOUNT...].

Registers the schemas of the topic FORMAT. Writes each amount with the id in the payload, and then in a header.
Prints one line for each.
"""

import json
import sys
from typing import Any, Callable

from confluent_kafka import Producer
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, message_factory

BOOTSTRAP, REGISTRY, FORMAT = sys.argv[1:4]
CLIENT = SchemaRegistryClient({"url": REGISTRY})
CONTEXT = SerializationContext(FORMAT, MessageField.VALUE)
LATEST = {"auto.register.schemas": False, "use.latest.version": True, "subject.name.strategy.type": "TOPIC"}


def register(kind: str, order: str, name: str, price: str) -> Schema:
    CLIENT.register_schema(f"{FORMAT}-price", Schema(price, kind))
    schema = Schema(order, kind, [SchemaReference(name, f"{FORMAT}-price", 1)])
    CLIENT.register_schema(f"{FORMAT}-value", schema)
    return schema


def avro() -> Callable[[dict[str, Any]], bytes]:
    price = {"type": "record", "name": "Price", "fields": [{"name": "amount", "type": "int"}]}
    order = {"type": "record", "name": "Order", "fields": [{"name": "price", "type": "Price"}]}
    serializer = AvroSerializer(CLIENT, register("AVRO", json.dumps(order), "Price", json.dumps(price)), conf=LATEST)
    return lambda value: serializer(value, CONTEXT)


def json_schema() -> Callable[[dict[str, Any]], bytes]:
    price = {"type": "object", "properties": {"amount": {"type": "integer"}}}
    order = {"title": "Order", "type": "object", "properties": {"price": {"$ref": "price.json"}}}
    serializer = JSONSerializer(register("JSON", json.dumps(order), "price.json", json.dumps(price)), CLIENT, conf=LATEST)
    return lambda value: serializer(value, CONTEXT)


def protobuf() -> Callable[[dict[str, Any]], bytes]:
    text = 'syntax = "proto3"; message Price { int32 amount = 1; } message Order { Price price = 1; }'
    CLIENT.register_schema(f"{FORMAT}-value", Schema(text, "PROTOBUF"))
    file = descriptor_pb2.FileDescriptorProto(name="order.proto", syntax="proto3")
    file.message_type.add(name="Price").field.add(name="amount", number=1, type="TYPE_INT32")
    file.message_type.add(name="Order").field.add(name="price", number=1, type="TYPE_MESSAGE", type_name=".Price")
    order = message_factory.GetMessages([file])["Order"]
    serializer = ProtobufSerializer(order, CLIENT, {"subject.name.strategy.type": "TOPIC"})
    return lambda value: serializer(order(**value), CONTEXT)


def main() -> None:
    serialize = {"avro": avro, "json": json_schema, "protobuf": protobuf}[FORMAT]()
    producer = Producer({"bootstrap.servers": BOOTSTRAP, "message.timeout.ms": 20_000, "log_level": 0})
    id_bytes = 7 if FORMAT == "protobuf" else 5
    for amount in sys.argv[4:]:
        framed = serialize({"price": {"amount": int(amount)}})
        for value, headers in ((framed, {}), (framed[id_bytes:], {"__value_schema_id": framed[:id_bytes]})):
            producer.produce(FORMAT, value, headers=headers, on_delivery=lambda error, _: print(error or "stored"))
            producer.flush()


main()
