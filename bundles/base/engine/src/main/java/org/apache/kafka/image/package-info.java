/** A class that replaces Kafka's of the same name; {@code bnd.bnd} leaves that one out. Nothing else belongs here. */
package org.apache.kafka.image;
