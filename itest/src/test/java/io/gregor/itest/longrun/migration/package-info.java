/** The long run that follows docs/operate/migrate.md from Kafka to Gregor and back. */
package io.gregor.itest.longrun.migration;
