apiVersion: v2
name: gregor
description: A cluster of brokers that speak the Apache Kafka protocol
type: application
version: 0.3.1
appVersion: 0.3.1
kubeVersion: ">=1.25.0-0"
