package io.gregor.transforms;

import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FilteredRecords;

/** What a rule does to records. Shared: any thread. */
interface Action {
    /** The record stays as it is. */
    Effect NONE = new Effect(false, () -> {});

    /** The record is left out. */
    Effect REMOVAL = new Effect(true, () -> {});

    /** A change that is not made yet, so that it can be observed instead. */
    record Effect(boolean removes, Runnable change) {}

    /** Throws if the record does not have the form that it needs. */
    Effect on(FilteredRecord record, FilteredRecords records);
}
