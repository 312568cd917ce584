package io.gregor.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gregor.api.FiltersApis;
import io.gregor.api.RequestFilter;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.junit.jupiter.api.Test;

/**
 * JUnit tests that every {@link RequestFilter} must pass. Extend this class, and supply the filter and sample requests
 * and responses. Owned by the test's thread.
 */
public abstract class RequestFilterContract {

    private static final long TIME_MS = 100;
    private static final long ALLOCATED_BYTES = 16 * 1024 * 1024;

    /** Constructor for subclasses. */
    protected RequestFilterContract() {}

    /** Returns the filter, set up as Declarative Services would. It may be the same instance on each call. */
    protected abstract RequestFilter filter();

    /** Returns at least one request that the filter sees. Each call must create new instances. */
    protected abstract List<FakeFilteredRequest> requests();

    /**
     * Returns sample responses to a request that the filter has seen. Override it for a filter of responses.
     *
     * @return responses from {@code FakeFilteredResponse.to}; empty by default
     */
    protected List<FakeFilteredResponse> responses(FakeFilteredRequest request) {
        return List.of();
    }

    @Test
    void failsForNoneOfItsRequests() {
        RequestFilter filter = filter();
        List<FakeFilteredRequest> requests = requests();
        assertFalse(requests.isEmpty(), "requests() must name at least one");

        requests.forEach(request -> pass(filter, request));
    }

    /** A node discards the changes of a call that fails, and cannot discard what a filter has written into the body itself. */
    @Test
    void changesOnlyCopiesOfBodies() {
        RequestFilter filter = filter();
        for (FakeFilteredRequest request : requests()) {
            if (ApiKeys.hasId(request.apiKey())) {
                ApiMessage sent = request.body(AbstractRequest.class).data();
                String before = sent.toString();
                pass(filter, request);
                assertEquals(before, sent.toString(), "the filter has modified the body; call editBody");
            }
        }
    }

    @Test
    void servesManyThreadsAtATime() {
        RequestFilter filter = filter();
        FilterChecks.runConcurrently(() -> requests().stream()
                .<Runnable>map(request -> () -> pass(filter, request))
                .toList());
    }

    @Test
    void keepsWithinItsBudget() {
        RequestFilter filter = filter();
        FilterChecks.assertBudget(
                filter.getClass(),
                TIME_MS,
                ALLOCATED_BYTES,
                () -> requests().stream()
                        .map(request -> new FilterChecks.Calls(() -> filter.filterRequest(request), request.suspension))
                        .toList());
    }

    @Test
    void declaresWhatItSees() {
        ComponentProperties declared = ComponentProperties.required(filter().getClass());
        List<Integer> keys = declared.numbers("api.key");

        assertFalse(keys.isEmpty(), "@FiltersApis must name an api_key");
        assertTrue(
                keys.stream().allMatch(key -> key >= FiltersApis.ALL_APIS && key <= Short.MAX_VALUE),
                "api.key=" + keys);
        assertTrue(List.of("broker", "controller").containsAll(declared.all("role")), "role=" + declared.all("role"));
        FilterChecks.assertLimits(declared);
        for (FakeFilteredRequest example : requests()) {
            assertTrue(
                    keys.contains(FiltersApis.ALL_APIS) || keys.contains((int) example.apiKey()),
                    "not declared: apiKey=" + example.apiKey());
        }
    }

    private void pass(RequestFilter filter, FakeFilteredRequest request) {
        filter.filterRequest(request);
        request.resume();
        for (FakeFilteredResponse response : responses(request)) {
            filter.filterResponse(response);
            response.resume();
        }
    }
}
