// Writes one value with kafkajs, and prints its error: refused.js BOOTSTRAP TOPIC VALUE.

const {Kafka, logLevel} = require('kafkajs');

const [broker, topic, value] = process.argv.slice(2);
const producer = new Kafka({brokers: [broker], logLevel: logLevel.NOTHING}).producer();

producer.connect()
  .then(() => producer.send({topic, messages: [{value}]}))
  .catch(error => console.log(`${error.name}: ${error.message}`))
  .finally(() => producer.disconnect());
