// kafkajs for FiltersAtFullSizeIT. BulkClient describes the commands and the files.
// usage: node bulk.js LIBRARY BOOTSTRAP COMMAND TOPIC FILE NUMBER
const { readFileSync, writeFileSync } = require('fs')
const { Kafka } = require('kafkajs')

const BATCH_BYTES = 1_000_000
const [bootstrap, command, topic, file, number] = process.argv.slice(3)
const kafka = new Kafka({ brokers: bootstrap.split(','), connectionTimeout: 20_000 })
const lines = () => readFileSync(file, 'utf8').trim().split('\n')

async function connect() {
  const producer = kafka.producer({ idempotent: true })
  await producer.connect()
  return producer
}

async function write() {
  const producer = await connect()
  const left = lines()
  while (left.length) {
    const messages = left
      .splice(0, BATCH_BYTES / left[0].length)
      .map(line => line.split(' '))
      .map(([time, key, value]) => ({ timestamp: Number(time), key, value, partition: Number(number) }))
    await producer.send({ topic, messages })
  }
}

async function spread() {
  const producer = await connect()
  const results = []
  for (const line of lines()) {
    const messages = line.split(' ').map((value, partition) => ({ value, partition }))
    results.push(await producer.send({ topic, messages }).then(() => 'NONE', error => error.type))
  }
  writeFileSync(file, results.join('\n'))
}

async function read() {
  const consumer = kafka.consumer({ groupId: `bulk-${Date.now()}`, maxWaitTimeInMs: 500 })
  consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || process.exit(1))
  await consumer.connect()
  await consumer.subscribe({ topic, fromBeginning: true })
  const records = []
  await new Promise(done =>
    consumer.run({
      eachMessage: async ({ partition, message: { offset, value, headers } }) => {
        if (records.push([partition, offset, value, ...Object.values(headers)].join(' ')) >= Number(number)) done()
      },
    })
  )
  writeFileSync(file, records.join('\n'))
}

const commands = { write, spread, read }
commands[command]().then(() => process.exit())
