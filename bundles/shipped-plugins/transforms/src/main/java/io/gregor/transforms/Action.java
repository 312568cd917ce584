package io.gregor.transforms;

import io.gregor.api.records.FilteredRecord;
import io.gregor.api.schemas.Reading;
import io.gregor.api.schemas.TypedRecord;
import io.gregor.api.schemas.UndecidedException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** What a rule does to records. Shared: any thread. */
interface Action {
    /** The record stays as it is. */
    Effect NONE = new Effect(false, () -> {});

    /** The record is left out. */
    Effect REMOVAL = new Effect(true, () -> {});

    /** A change that is not made yet, so that it can be observed instead. */
    record Effect(boolean removes, Runnable change) {}

    /** Where a record is, and who reads or writes it. */
    record Scene(String topic, int partition, KafkaPrincipal principal) {}

    /** What it reads of records. */
    Reading reading();

    /** Throws an {@link UndecidedException}, and any other exception if the record does not have the form that it needs. */
    Effect on(FilteredRecord record, TypedRecord typed, Scene scene);
}
