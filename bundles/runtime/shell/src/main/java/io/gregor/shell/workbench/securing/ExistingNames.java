package io.gregor.shell.workbench.securing;

import io.gregor.shell.internal.brokers.BrokerCalls;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData.TransactionState;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.apache.kafka.common.requests.ListTransactionsRequest;
import org.apache.kafka.common.requests.ListTransactionsResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The topics, groups and transactional ids that exist, also those whose owners have not come while the nodes have watched. A proposed
 * prefix must not cover such a name. Immutable.
 *
 * @param gaps a line for each broker whose names are missing
 */
record ExistingNames(Map<ResourceType, Collection<String>> names, List<String> gaps) {
    static ExistingNames of(BrokerCalls calls) {
        List<String> groups = ask(
                        calls, new ListGroupsRequest.Builder(new ListGroupsRequestData()), ListGroupsResponse.class)
                .filter(response -> calls.isFine(response.data().errorCode(), "some groups"))
                .flatMap(response -> response.data().groups().stream())
                .map(ListedGroup::groupId)
                .toList();
        List<String> ids = ask(
                        calls,
                        new ListTransactionsRequest.Builder(new ListTransactionsRequestData()),
                        ListTransactionsResponse.class)
                .filter(response -> calls.isFine(response.data().errorCode(), "some transactional ids"))
                .flatMap(response -> response.data().transactionStates().stream())
                .map(TransactionState::transactionalId)
                .toList();
        return new ExistingNames(
                Map.of(
                        ResourceType.TOPIC,
                        calls.image().topics().topicsByName().keySet(),
                        ResourceType.GROUP,
                        groups,
                        ResourceType.TRANSACTIONAL_ID,
                        ids),
                calls.notes());
    }

    private static <R extends AbstractResponse> Stream<R> ask(
            BrokerCalls calls, AbstractRequest.Builder<?> request, Class<R> type) {
        Map<Integer, AbstractRequest.Builder<?>> requests =
                calls.brokers().stream().collect(Collectors.toMap(id -> id, _ -> request));
        return calls.ask(requests, type, BrokerCalls.READ_TIMEOUT_MS).values().stream();
    }
}
