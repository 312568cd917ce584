// A producer and a group consumer of kafkajs with default settings. RollingRestartIT reads what they print.
// usage: node kafkajs-clients.js BOOTSTRAP TOPIC    (runs until standard input ends)
const { Console } = require('console')
const { setTimeout: pause } = require('timers/promises')
const { Kafka } = require('kafkajs')

// kafkajs logs to the console, and standard output is for the events.
global.console = new Console(process.stderr)
const report = (...words) => process.stdout.write(words.join(' ').replaceAll('\n', ' ') + '\n')

const [bootstrap, topic] = process.argv.slice(2)
const kafka = new Kafka({ brokers: bootstrap.split(',') })

async function produce() {
  const producer = kafka.producer()
  await producer.connect()
  for (let number = 0; ; number++) {
    await producer.send({ topic, messages: [{ key: `${number}`, value: 'x'.repeat(100) }] }).then(
      () => report('acknowledged', number),
      error => report('failed', number, error)
    )
    await pause(20)
  }
}

async function consume() {
  const consumer = kafka.consumer({ groupId: topic })
  consumer.on(consumer.events.CRASH, ({ payload }) => report(payload.restart ? 'restarted' : 'error', payload.error))
  await consumer.connect()
  await consumer.subscribe({ topic, fromBeginning: true })
  await consumer.run({ eachMessage: async ({ message }) => report('read', message.key) })
}

process.stdin.on('end', () => process.exit()).resume()
produce()
consume()
