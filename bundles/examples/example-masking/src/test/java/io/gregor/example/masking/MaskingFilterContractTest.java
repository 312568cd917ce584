package io.gregor.example.masking;

import io.gregor.api.records.RecordFilter;
import io.gregor.testing.FakeNodeSettings;
import io.gregor.testing.FakeWrittenRecords;
import io.gregor.testing.RecordFilterContract;
import java.util.List;
import java.util.Map;

class MaskingFilterContractTest extends RecordFilterContract {
    @Override
    protected RecordFilter filter() {
        return new MaskingFilter(new FakeNodeSettings(Map.of(MaskingRules.FIELDS, "email")));
    }

    @Override
    protected List<FakeWrittenRecords> writes() {
        return List.of(FakeWrittenRecords.of("orders", "{\"email\":\"a@b.c\"}", "text"));
    }
}
