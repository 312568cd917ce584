// kafkajs for .ci/relay, which describes it.
const { readFileSync } = require('fs')
const { setTimeout } = require('timers/promises')
const { Kafka, Partitioners, logLevel } = require('kafkajs')

const topic = process.argv[2]
const { AUTHORITY, BOOTSTRAP, PASSWORD, VALUE } = process.env
const kafka = new Kafka({
  brokers: [BOOTSTRAP],
  clientId: topic,
  ssl: { ca: readFileSync(AUTHORITY) },
  sasl: { mechanism: 'plain', username: 'alice', password: PASSWORD },
  connectionTimeout: 10000, // by default one second, which a busy machine can miss
  logLevel: logLevel.WARN,
  logCreator: () => ({ log }) => console.log(log.message, log.error ?? ''),
})

async function write() {
  const producer = kafka.producer({ idempotent: true, createPartitioner: Partitioners.DefaultPartitioner })
  await producer.connect()
  for (let number = 0; ; number++) {
    await producer.send({ topic, messages: [{ key: `${number}`, value: VALUE, partition: number % 4 }] }).then(
      () => console.log(`acked ${number} ${Date.now()}`),
      error => console.log(`failed ${error}`))
    await setTimeout(100)
  }
}

async function read() {
  const consumer = kafka.consumer({ groupId: topic })
  await consumer.connect()
  await consumer.subscribe({ topic, fromBeginning: true })
  await consumer.run({
    eachMessage: async ({ partition, message }) => console.log(`read ${message.key} ${Date.now()} ${partition} ${message.offset} ${message.value}`),
  })
}

write()
read()
