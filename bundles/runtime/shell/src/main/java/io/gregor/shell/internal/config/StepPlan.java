package io.gregor.shell.internal.config;

import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.shared.change.ThreadCounts;
import io.gregor.shared.keys.ListenerKey;
import io.gregor.shared.keys.ListenerLayoutKeys;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Divides a change of thread counts into changes that each keep to {@link ThreadCounts}. Immutable.
 *
 * @param counts for each key, the counts from the present one to the wanted one
 */
public record StepPlan(Proposal whole, SortedMap<String, List<Integer>> counts) {
    /**
     * Plans the steps.
     *
     * @throws IllegalArgumentException if a key is no thread count, or its value is out of range
     */
    public static StepPlan of(Proposal whole, CurrentSettings current) {
        SortedMap<String, List<Integer>> counts = new TreeMap<>();
        whole.values().forEach((key, value) -> {
            if (!ThreadCounts.KEYS.contains(ListenerKey.bare(ListenerLayoutKeys.expanded(key)))) {
                throw new IllegalArgumentException(
                        "--stepwise is for thread counts, and key=" + key + " is none: change it in another command");
            }
            String below = below(ListenerLayoutKeys.expanded(key), whole.scope(), current);
            int now = count(key, current.stored(whole.scope()).getOrDefault(key, below));
            int wanted = count(key, value == null ? below : value);
            if (wanted > Math.max(now, ThreadCounts.STEPWISE_LIMIT)) {
                throw new IllegalArgumentException(
                        key + "=" + wanted + " is more than --stepwise makes: limit=" + ThreadCounts.STEPWISE_LIMIT);
            }
            counts.put(key, ThreadCounts.steps(now, wanted));
        });
        return new StepPlan(whole, counts);
    }

    /** The value that is in effect where this scope has none. */
    private static String below(String key, Scope scope, CurrentSettings current) {
        String ofCluster = current.layout()
                .clusterSettings()
                .getOrDefault(key, current.ofCluster().get(key));
        if (scope == Scope.NODE && ofCluster != null) {
            return ofCluster;
        }
        String bare = ListenerKey.bare(key);
        boolean isInherited =
                !bare.equals(key) && !current.fixed().values().originals().containsKey(key);
        return String.valueOf(
                isInherited ? ChangeEffect.value(current.now(), bare) : ChangeEffect.value(current.fixed(), key));
    }

    private static int count(String key, String value) {
        if (!value.strip().matches("[1-9]\\d{0,8}")) {
            throw new IllegalArgumentException("--stepwise needs a number >= 1 as the old and new value of key=" + key);
        }
        return Integer.parseInt(value.strip());
    }

    /** The changes, in order. Each key takes its own steps from the first change on. */
    public List<Proposal> steps() {
        int most = counts.values().stream().mapToInt(StepPlan::last).max().orElse(1);
        return IntStream.rangeClosed(1, most).mapToObj(this::step).toList();
    }

    private Proposal step(int number) {
        Map<String, @Nullable String> values = new TreeMap<>();
        counts.forEach((key, all) -> {
            if (number < last(all)) {
                values.put(key, String.valueOf(all.get(number)));
            } else if (number == last(all)) {
                values.put(key, whole.values().get(key));
            }
        });
        return whole.with(values);
    }

    private static int last(List<Integer> counts) {
        return Math.max(1, counts.size() - 1);
    }

    /** The counts, such as {@code 3, 6, 12, 16}; with their keys if there are several. */
    public String text() {
        return counts.entrySet().stream()
                .map(one -> (counts.size() > 1 ? one.getKey() + " " : "") + ThreadCounts.text(one.getValue()))
                .collect(Collectors.joining(" and "));
    }
}
