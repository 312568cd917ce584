// kafkajs for ForgottenProducersIT. OverlappingWriter describes the input and the output.
// usage: node overlap.js LIBRARY BOOTSTRAP TOPIC
const { createInterface } = require('readline')
const { Kafka, logLevel } = require('kafkajs')

const [bootstrap, topic] = process.argv.slice(3)
const kafka = new Kafka({ brokers: bootstrap.split(','), connectionTimeout: 20_000, logLevel: logLevel.NOTHING })

function message(text) {
  const [partition, timestamp, value] = text.split(':')
  return { partition: Number(partition), timestamp: Number(timestamp), value }
}

async function main() {
  const producer = kafka.producer({ idempotent: true })
  await producer.connect()
  for await (const line of createInterface({ input: process.stdin })) {
    await Promise.all(line.split(' ').map(call => producer.send({ topic, messages: call.split(',').map(message) })))
    console.log('written')
  }
}

main().then(() => process.exit())
