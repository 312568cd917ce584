package io.gregor.example.masking;

import io.gregor.api.NodeSettings;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FiltersRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import java.nio.ByteBuffer;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.utils.Utils;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Masks fields of JSON values before they are stored, according to the dynamic settings {@code example.masking.topics}
 * and {@code example.masking.fields}. The filter refuses a batch that it cannot mask, and it fails closed, so nothing
 * is stored unmasked. It names {@code __*} because {@code *} leaves those topics out, and it ranks high so that other
 * filters see only masked values. Shared: any thread.
 */
@Component(property = "service.ranking:Integer=1000")
@FiltersRecords(
        filter_name = "example-masking",
        topic = {"*", "__*"},
        filter_time_ms = 2_000,
        filter_limit_ms = 20_000)
public final class MaskingFilter implements RecordFilter {
    private static final Logger LOGGER = LoggerFactory.getLogger(MaskingFilter.class);

    private final NodeSettings.Owned settings;
    private volatile MaskingRules rules = MaskingRules.NONE;

    /** Loads the rules, so they are in effect before the first record. */
    @Activate
    public MaskingFilter(@Reference NodeSettings settings) {
        this.settings = settings.own(MaskingRules.PREFIX, values -> {
            MaskingRules proposed = MaskingRules.of(values);
            return () -> {
                rules = proposed;
                LOGGER.info("masking by new rules from now on");
            };
        });
    }

    @Deactivate
    void stop() {
        settings.close();
    }

    @Override
    public void filterWrite(WrittenRecords records) {
        MaskingRules now = rules;
        if (isMasked(records, now)) {
            for (FilteredRecord record : records) {
                try {
                    mask(record, now.fields());
                } catch (InvalidRecordException unmaskable) {
                    records.refuse(record, String.valueOf(unmaskable.getMessage()));
                }
            }
        }
    }

    @Override
    public boolean passesUnread(WrittenRecords batch, int count) {
        return !isMasked(batch, rules);
    }

    private static boolean isMasked(WrittenRecords records, MaskingRules now) {
        return !now.fields().isEmpty() && now.covers(records.partition().topic());
    }

    private static void mask(FilteredRecord record, MaskedField fields) {
        ByteBuffer value = record.value();
        if (value != null && JsonMask.mayBeJson(value)) {
            byte[] open = Utils.toArray(value);
            byte[] masked = JsonMask.mask(open, fields);
            if (masked != open) {
                record.replaceValue(ByteBuffer.wrap(masked));
            }
        }
    }
}
