// sarama for .ci/relay, which describes it.
// It has no group, because sarama 1.22 commits with a version of OffsetCommit that Kafka 4 has dropped.
package main

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/Shopify/sarama"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func read(partition sarama.PartitionConsumer) {
	for {
		select {
		case one := <-partition.Messages():
			fmt.Printf("read %s %d %d %d %s\n", one.Key, time.Now().UnixMilli(), one.Partition, one.Offset, one.Value)
		case err := <-partition.Errors():
			fmt.Println(err)
		}
	}
}

func main() {
	topic, bootstrap := os.Args[1], []string{os.Getenv("BOOTSTRAP")}
	config := sarama.NewConfig()
	config.Version, config.ClientID = sarama.V1_0_0_0, topic
	config.Net.TLS.Enable, config.Net.TLS.Config = true, &tls.Config{RootCAs: x509.NewCertPool()}
	config.Net.TLS.Config.RootCAs.AppendCertsFromPEM(must(os.ReadFile(os.Getenv("AUTHORITY"))))
	config.Net.SASL.Enable, config.Net.SASL.User, config.Net.SASL.Password = true, "alice", os.Getenv("PASSWORD")
	config.Producer.Idempotent, config.Producer.RequiredAcks, config.Net.MaxOpenRequests = true, sarama.WaitForAll, 1
	config.Producer.Partitioner = sarama.NewManualPartitioner
	config.Producer.Retry.Max = 1000 // by default, it gives up after 300 ms
	config.Producer.Return.Successes, config.Consumer.Return.Errors = true, true

	consumer := must(sarama.NewConsumer(bootstrap, config))
	for _, partition := range must(consumer.Partitions(topic)) {
		go read(must(consumer.ConsumePartition(topic, partition, sarama.OffsetOldest)))
	}
	producer := must(sarama.NewSyncProducer(bootstrap, config))
	for number := int32(0); ; number++ {
		key, value := sarama.StringEncoder(fmt.Sprint(number)), sarama.StringEncoder(os.Getenv("VALUE"))
		if _, _, err := producer.SendMessage(&sarama.ProducerMessage{Topic: topic, Partition: number % 4, Key: key, Value: value}); err != nil {
			fmt.Println("failed", err)
		} else {
			fmt.Println("acked", number, time.Now().UnixMilli())
		}
		time.Sleep(100 * time.Millisecond)
	}
}
