package io.gregor.transforms;

import io.gregor.api.records.FilteredRecord;
import io.gregor.api.schemas.UndecidedException;

/** What a filter does with a record that a rule does not simply change. Owned by the thread of the call. */
interface Consequences {
    /** Leaves the record out. */
    void remove(FilteredRecord record);

    /** Gives the client a lasting error for the record. */
    void fail(FilteredRecord record, String reason);

    /** Has the client try again: later, or with fewer records. */
    void postpone(FilteredRecord record, UndecidedException cause);
}
