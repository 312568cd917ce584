/** The long run that follows docs/migrate.md from Kafka to Gregor and back. */
package io.gregor.itest.longrun.migration;
