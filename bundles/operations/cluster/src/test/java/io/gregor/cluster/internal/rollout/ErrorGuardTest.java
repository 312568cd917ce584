package io.gregor.cluster.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.cluster.internal.judge.Traffic;
import io.gregor.testing.FakeFilteredRequest;
import io.gregor.testing.FakeFilteredResponse;
import io.gregor.testing.ManualTime;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.Test;

class ErrorGuardTest {
    private final ManualTime time = new ManualTime();
    private final ErrorGuard guard = new ErrorGuard(time);

    @Test
    void newFatalErrorIsRetriableForALimitedTime() {
        guard.beginTrial();

        assertThat(sent(Errors.MESSAGE_TOO_LARGE)).containsExactly(Errors.REQUEST_TIMED_OUT);
        time.advanceMs(ErrorGuard.HIDING_MS);
        assertThat(sent(Errors.MESSAGE_TOO_LARGE)).containsExactly(Errors.MESSAGE_TOO_LARGE);
    }

    @Test
    void earlierErrorsAndThoseOfTheProtocolPass() {
        sent(Errors.INVALID_RECORD);
        guard.beginTrial();

        for (Errors error : List.of(Errors.INVALID_RECORD, Errors.INVALID_PRODUCER_EPOCH, Errors.NONE)) {
            assertThat(sent(error)).containsExactly(error);
        }
    }

    @Test
    void errorOfACoordinatorIsHiddenFromTheClientButNotFromTheJudge() {
        guard.beginTrial();
        EndTxnRequest request = new EndTxnRequest.Builder(new EndTxnRequestData(), false).build((short) 3);
        FakeFilteredResponse response = FakeFilteredResponse.to(
                new FakeFilteredRequest(request), request.getErrorResponse(new IllegalStateException()));

        guard.filterResponse(response);

        assertThat(response.refusal()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(guard.reveal(Traffic.NONE).api("EndTxn").errors()).isOne();
    }

    private Set<Errors> sent(Errors error) {
        ProduceResponseData data = new ProduceResponseData();
        data.responses()
                .add(new ProduceResponseData.TopicProduceResponse()
                        .setName("t")
                        .setPartitionResponses(List.of(
                                new ProduceResponseData.PartitionProduceResponse().setErrorCode(error.code()))));
        FakeFilteredResponse response = FakeFilteredResponse.to(
                new FakeFilteredRequest(new ProduceRequest(new ProduceRequestData().setAcks((short) 1), (short) 9)),
                new ProduceResponse(data));
        guard.filterResponse(response);
        return response.body(ProduceResponse.class).errorCounts().keySet();
    }
}
