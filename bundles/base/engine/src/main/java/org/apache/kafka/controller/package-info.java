/** A class that needs the package's own members of Kafka's controller. Nothing else belongs here. */
package org.apache.kafka.controller;
