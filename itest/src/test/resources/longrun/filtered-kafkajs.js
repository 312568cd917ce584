// kafkajs for FilteredClientsIT. ScriptClient describes the commands and the output.
// usage: node filtered-kafkajs.js BOOTSTRAP PADDING
const { Console } = require('console')
const { createInterface } = require('readline')
const { CompressionCodecs, CompressionTypes, Kafka } = require('kafkajs')

CompressionCodecs[CompressionTypes.Snappy] = require('kafkajs-snappy')
const CODECS = { none: CompressionTypes.None, gzip: CompressionTypes.GZIP, snappy: CompressionTypes.Snappy }
const BATCH_RECORDS = 4

// kafkajs logs to the console, and standard output is for the events.
global.console = new Console(process.stderr)
const report = (...words) => process.stdout.write(words.join(' ') + '\n')

const [bootstrap, padding] = process.argv.slice(2)
// By default, it gives up after five retries. A consumer that then restarts is no test of the filters.
const retry = { retries: 1000, initialRetryTime: 100, maxRetryTime: 500 }
const kafka = new Kafka({ brokers: [bootstrap], retry })
const producers = {}

async function connect(mode, codec) {
  const transactionalId = mode === 'transactional' ? `kafkajs-${codec}` : undefined
  const producer = kafka.producer({ idempotent: mode !== 'plain', transactionalId })
  await producer.connect()
  return producer
}

async function write(mode, codec, topic, partition, end, ...keys) {
  const producer = (producers[mode + codec] ??= await connect(mode, codec))
  const transaction = mode === 'transactional' && (await producer.transaction())
  let aborts = end === 'abort'
  while (keys.length) {
    const messages = keys.splice(0, BATCH_RECORDS).map(key => ({ key, value: key + padding, partition: Number(partition) }))
    await (transaction || producer).send({ topic, messages, compression: CODECS[codec] }).catch(error => {
      aborts = true
      messages.forEach(({ key }) => report('failed', key, error.type ?? error))
    })
  }
  if (transaction) await (aborts ? transaction.abort() : transaction.commit())
  report('written')
}

async function subscribe(topic) {
  const consumer = kafka.consumer({ groupId: topic, maxBytesPerPartition: 4096, maxWaitTimeInMs: 500, retry })
  consumer.on(consumer.events.CRASH, () => process.exit(1))
  await consumer.connect()
  await consumer.subscribe({ topic, fromBeginning: true })
  await consumer.run({ eachMessage: async ({ message }) => report('read', message.key, message.value) })
}

createInterface({ input: process.stdin })
  .on('line', line => {
    const [command, ...words] = line.split(' ')
    return { write, subscribe }[command](...words)
  })
  .on('close', () => process.exit())
