package io.gregor.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.api.RequestFilter;
import io.gregor.api.records.RecordFilter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The descriptor of {@link Careless} is among the test resources. */
class FilterContractsTest {
    private final RecordFilterContract ofRecords = new RecordFilterContract() {
        @Override
        protected RecordFilter filter() {
            return new Careless();
        }

        @Override
        protected List<FakeWrittenRecords> writes() {
            return List.of(FakeWrittenRecords.of("orders", "a"));
        }
    };

    private final RequestFilterContract ofRequests = new RequestFilterContract() {
        @Override
        protected RequestFilter filter() {
            return new Careless();
        }

        @Override
        protected List<FakeFilteredRequest> requests() {
            return List.of(FakeFilteredRequest.ofBytes(10_000, 0, UTF_8.encode("a")));
        }
    };

    @Test
    void findsAFilterThatThrowsForATombstone() {
        ofRecords.failsForNoneOfItsSamples();

        assertThatThrownBy(ofRecords::decidesOnTombstonesAndMalformedRecords).hasMessageContaining("value are null");
    }

    @Test
    void findsAFilterThatNoTopicCanAskFor() {
        assertThatThrownBy(ofRecords::declaresWhatItSees).hasMessageContaining("must begin with filter.careless.");
    }

    @Test
    void holdsTheCallAfterAWaitToTheBudget() {
        assertThatThrownBy(ofRequests::keepsWithinItsBudget).hasMessageContaining("over filter.allocated.bytes");
    }

    @Test
    void acceptsAFilterOfAllApis() {
        assertThatCode(ofRequests::declaresWhatItSees).doesNotThrowAnyException();
    }
}
