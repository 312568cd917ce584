package io.gregor.guardrails;

import io.gregor.api.FilteredRequest;
import io.gregor.api.FilteredResponse;
import io.gregor.api.FiltersApis;
import io.gregor.api.RequestFilter;
import io.gregor.api.cluster.Clients;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.guardrails.Guardrails.Cost;
import io.gregor.rules.Tally;
import io.gregor.rules.Words;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.ShareFetchResponse;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Counts each client's requests, and applies the rules. It fails open, so a fault of its own stops nobody. Shared: any thread. */
@Component
@FiltersApis(
        api_key = FiltersApis.ALL_APIS,
        filter_time_ms = 5_000,
        filter_limit_ms = 10_000,
        filter_allocated_bytes = 1L << 32)
public final class GuardrailFilter implements RequestFilter {
    private static final int CONNECTIONS = 50_000;

    /** Until then, an unknown connection may be older than the plugin. */
    private static final long LEARNING_NS = TimeUnit.SECONDS.toNanos(10);

    /** For a request that breaks a rule which is no rate. It also keeps a refused client from spinning. */
    private static final Duration PENALTY = Duration.ofMillis(100);

    private final Guardrails guardrails;
    private final Clients clients;
    private final ClusterMetadata metadata;
    private final Recent<String, Client> connections = new Recent<>(CONNECTIONS);
    private final long startedNs = System.nanoTime();

    @Activate
    public GuardrailFilter(
            @Reference Guardrails guardrails, @Reference Clients clients, @Reference ClusterMetadata metadata) {
        this.guardrails = guardrails;
        this.clients = clients;
        this.metadata = metadata;
    }

    @Override
    public void filterRequest(FilteredRequest request) {
        RequestContext context = request.context();
        Client known = connections.get(context.connectionId);
        Client client = known != null && known.sends(context) ? known : meet(context);
        if (client.isBroker() || !ApiKeys.hasId(request.apiKey()) || ApiKeys.forId(request.apiKey()).clusterAction) {
            return;
        }
        Verdict verdict = new Verdict(client, guardrails.costs.own().of("", client.principal(), client.family()));
        request.attach(verdict);
        verdict.costs.add(Cost.REQUESTS, 1);
        verdict.costs.add(Cost.BYTES_IN, request.sizeBytes());
        AbstractRequest body = request.body(AbstractRequest.class);
        if (known == null && (body.apiKey() == ApiKeys.API_VERSIONS || System.nanoTime() - startedNs > LEARNING_NS)) {
            verdict.count(Check.CONNECTIONS);
        }
        verdict.count(Check.rateOf(body));
        if (!guardrails.rules().isEmpty()) {
            verdict.apply(request, body);
        }
    }

    private Client meet(RequestContext context) {
        Client client = Client.of(context, clients);
        connections.put(context.connectionId, client);
        return client;
    }

    @Override
    public void filterResponse(FilteredResponse response) {
        if (!(response.attachment() instanceof Verdict verdict)) {
            return;
        }
        if (verdict.partlyRefused != null) {
            AbstractResponse body = response.body(AbstractResponse.class);
            verdict.partlyRefused.addErrors(body);
            response.replaceBody(body);
        } else if (response.apiKey() == ApiKeys.FETCH.id) {
            response.body(FetchResponse.class).data().responses().forEach(topic -> topic.partitions()
                    .forEach(one -> verdict.costs.add(Cost.BYTES_OUT, FetchResponse.recordsSize(one))));
        } else if (response.apiKey() == ApiKeys.SHARE_FETCH.id) {
            response.body(ShareFetchResponse.class).data().responses().forEach(topic -> topic.partitions()
                    .forEach(one -> verdict.costs.add(Cost.BYTES_OUT, ShareFetchResponse.recordsSize(one))));
        }
    }

    /** What the rules make of one request. Handed from thread to thread with it. */
    private final class Verdict {
        private final Client client;
        private final Tally.Counts<Cost> costs;
        private long delayNs;
        private boolean isPenalized;
        private @Nullable TopicRequests partlyRefused;

        Verdict(Client client, Tally.Counts<Cost> costs) {
            this.client = client;
            this.costs = costs;
        }

        void count(@Nullable Check rate) {
            if (rate != null) {
                costs.add(Cost.valueOf(rate.name()), 1);
                judge(new Fact(rate, "", 0, "too many " + Words.of(rate)));
            }
        }

        /** An old client still gets its metadata, so that the error reaches the application. */
        void apply(FilteredRequest request, AbstractRequest body) {
            String version = client.software().softwareVersion();
            String tooOld = body.apiKey() == ApiKeys.API_VERSIONS || body.apiKey() == ApiKeys.METADATA
                    ? null
                    : judge(new Fact(Check.MIN_VERSION, "", Client.rank(version), version));
            TopicRequests topics = new TopicRequests(this::judge);
            AbstractRequest rest =
                    topics.rest(body, name -> metadata.topicNames().contains(name));
            if (isPenalized) {
                clients.throttle(request.context(), PENALTY);
            }
            if (tooOld != null) {
                request.refuse(Errors.POLICY_VIOLATION, tooOld);
            } else if (rest instanceof ProduceRequest produce && produce.acks() == 0) {
                request.refuse(Errors.POLICY_VIOLATION, "a guardrail refuses a request without a response");
            } else if (rest != null) {
                request.replaceBody(rest);
                partlyRefused = topics;
            } else if (delayNs > 0) {
                // A quota's throttle would delay only the connection's next request, which such a client sends on
                // another.
                request.suspend(
                        new CompletableFuture<Boolean>().completeOnTimeout(true, delayNs, TimeUnit.NANOSECONDS),
                        Duration.ofNanos(2 * Rate.MAX_DELAY_NS),
                        waited -> {});
            }
        }

        /** Returns the reason of a refusal, or null. */
        private @Nullable String judge(Fact fact) {
            String refusal = null;
            for (Guardrail rule : guardrails.rules()) {
                if (rule.hits(client, fact) && isBroken(rule)) {
                    guardrails.count(rule, client, fact);
                    refusal = rule.mode == Guardrail.Mode.REFUSE
                            ? "guardrail=" + rule.name + " demands " + rule + ", and refuses " + fact.text()
                            : refusal;
                }
            }
            return refusal;
        }

        private boolean isBroken(Guardrail rule) {
            Rate rate = rule.rate();
            long waitNs =
                    rate == null ? 0 : rate.delayNs(client.principal() + " " + client.family(), System.nanoTime());
            if (rule.mode != Guardrail.Mode.OBSERVE) {
                delayNs = Math.max(delayNs, waitNs);
                isPenalized |= rate == null;
            }
            return rate == null || waitNs > 0;
        }
    }
}
