package io.gregor.dispatch.internal.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.dispatch.internal.jmx.Beans;
import io.gregor.dispatch.internal.jmx.DecayingRate;
import io.gregor.dispatch.internal.jmx.HistogramBean;
import io.gregor.dispatch.internal.jmx.RateBean;
import io.gregor.shared.network.NetworkDomains;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * The MBeans {@code kafka.network:type=RequestMetrics} of one role. As in Kafka, the histograms of all APIs exist from
 * the start, and a rate appears with the first request of a version or the first error of a kind; see
 * {@link #register}. Shared: any thread.
 *
 * <p>On a combined node, Kafka reports an API that both roles serve under one name. Here that name belongs to the
 * broker, and the controller's MBean is in {@link NetworkDomains#CONTROLLER}.
 */
public final class RequestBeans implements RequestStats.FirstSeenListener {

    private final ListenerType listeners;
    private final Beans beans;
    private final Consumer<Runnable> background;
    private final RequestStats stats;
    private final String domain;
    private final List<Shown> fromStart;

    @GuardedBy("this")
    private final List<Shown> newKeys = new ArrayList<>();

    /** One API in JMX: its domain and name, and the slots of its requests and of its errors. */
    private static final class Shown {
        final String domain;
        final String request;
        final int[] slots;
        final int[] errorSlots;

        Shown(String domain, String request, int[] slots, int[] errorSlots) {
            this.domain = domain;
            this.request = request;
            this.slots = slots;
            this.errorSlots = errorSlots;
        }

        String name(String metric) {
            return domain + ":type=RequestMetrics,name=" + metric + ",request=" + request;
        }
    }

    /**
     * @param isBesideBroker whether a broker in this process owns Kafka's MBean names
     * @param background runs work on a thread that may block
     */
    public RequestBeans(
            ListenerType listeners,
            boolean isBesideBroker,
            Beans beans,
            LongSupplier clockNs,
            Consumer<Runnable> background) {
        this.listeners = listeners;
        this.beans = beans;
        this.background = background;
        this.stats = new RequestStats(clockNs, this);
        this.domain = NetworkDomains.of(isBesideBroker);
        this.fromStart = shown(listeners);
    }

    /** The metrics behind the MBeans. */
    public RequestStats stats() {
        return stats;
    }

    /**
     * Registers the MBeans that exist from the start. A Kafka broker sends some requests to itself, so every Kafka node
     * has their rates. This node registers those rates too; they count only requests from other nodes.
     */
    public void register() {
        fromStart.forEach(this::addHistograms);
        if (listeners == ListenerType.BROKER) {
            addVersion(StatsSlots.VERIFICATION, ApiKeys.ADD_PARTITIONS_TO_TXN.latestVersion());
            addVersion(ApiKeys.WRITE_TXN_MARKERS.id, ApiKeys.WRITE_TXN_MARKERS.latestVersion());
            addError(ApiKeys.WRITE_TXN_MARKERS.id, Errors.NONE);
        }
    }

    @Override
    public void version(int slot, short version) {
        background.accept(() -> addVersion(slot, version));
    }

    @Override
    public void error(int slot, Errors error) {
        background.accept(() -> addError(slot, error));
    }

    private List<Shown> shown(ListenerType listeners) {
        List<Shown> all = new ArrayList<>();
        for (ApiKeys api : ApiKeys.apisForListener(listeners)) {
            String apiDomain = api.inScope(ListenerType.BROKER) ? domain : NetworkDomains.KAFKA;
            switch (api) {
                case FETCH -> {
                    int[] both = {StatsSlots.CONSUMER_FETCH, StatsSlots.FOLLOWER_FETCH};
                    all.add(new Shown(apiDomain, api.name, both, both));
                }
                case LIST_CONFIG_RESOURCES -> {
                    int[] both = {api.id, StatsSlots.CLIENT_METRICS};
                    all.add(new Shown(apiDomain, api.name, both, both));
                }
                case ADD_PARTITIONS_TO_TXN ->
                    all.add(new Shown(
                            apiDomain, api.name, new int[] {api.id}, new int[] {api.id, StatsSlots.VERIFICATION}));
                default -> all.add(new Shown(apiDomain, api.name, new int[] {api.id}, new int[] {api.id}));
            }
        }
        all.add(part("FetchConsumer", StatsSlots.CONSUMER_FETCH));
        all.add(part("FetchFollower", StatsSlots.FOLLOWER_FETCH));
        all.add(part("AddPartitionsToTxnVerification", StatsSlots.VERIFICATION));
        all.add(part("ListClientMetricsResources", StatsSlots.CLIENT_METRICS));
        return all;
    }

    /** A kind of request that has histograms of its own; its errors are those of its API. */
    private Shown part(String name, int slot) {
        return new Shown(domain, name, new int[] {slot}, new int[0]);
    }

    private void addHistograms(Shown api) {
        for (RequestMetric metric : RequestMetric.values()) {
            if (!metric.hasRecords() || hasRecords(api)) {
                beans.add(
                        api.name(metric.beanName()),
                        new HistogramBean(() -> stats.distribution(metric, api.slots), metric.shownPerUnit()));
            }
        }
    }

    /** Fetch has the record metrics, but FetchConsumer and FetchFollower do not. */
    private static boolean hasRecords(Shown api) {
        return StatsSlots.hasRecords(api.slots[0]) && api.errorSlots.length > 0;
    }

    private void addVersion(int slot, short version) {
        for (Shown api : of(slot)) {
            if (contains(api.slots, slot)) {
                addRate(api.name("RequestsPerSec") + ",version=" + version, () -> stats.ofVersion(version, api.slots));
            }
        }
    }

    private void addError(int slot, Errors error) {
        for (Shown api : of(slot)) {
            if (contains(api.errorSlots, slot)) {
                addRate(
                        api.name("ErrorsPerSec") + ",error=" + error.name(),
                        () -> stats.ofError(error, api.errorSlots));
            }
        }
    }

    private void addRate(String name, LongSupplier count) {
        if (!beans.has(name)) {
            DecayingRate rate = stats.rate(nowNs -> count.getAsLong(), false);
            beans.add(name, new RateBean(rate, stats::nowNs, "requests", TimeUnit.SECONDS));
        }
    }

    private synchronized List<Shown> of(int slot) {
        if (!StatsSlots.isOfNewKey(slot)) {
            return fromStart;
        }
        if (newKeys.stream().noneMatch(api -> contains(api.slots, slot))) {
            int[] own = {slot};
            Shown added = new Shown(domain, String.valueOf(stats.slots().newKey(slot)), own, own);
            newKeys.add(added);
            addHistograms(added);
        }
        return List.copyOf(newKeys);
    }

    private static boolean contains(int[] slots, int slot) {
        return IntStream.of(slots).anyMatch(one -> one == slot);
    }
}
