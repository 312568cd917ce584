package io.gregor.balance.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Chooses each partition's leader among its planned replicas. A bin is the index of a broker. Immutable. */
record LeaderPlanner(List<Layout.Broker> brokers) {
    private static final Weights.Tolerance TRAFFIC = new Weights.Tolerance(0.15, 512 * 1024);

    /** Returns a move for each partition whose replicas or leader differ from the present ones. */
    List<Move> plan(List<Placement> placements) {
        Bins<Placement> bins =
                new Bins<>(brokers.size(), this::mayLead, (item, to) -> item.bin != to && item.value.isOn(to));
        List<Bins.Item<Placement>> leaders = new ArrayList<>();
        for (Placement placed : placements) {
            int bin = placed.items.stream()
                    .map(item -> item.bin)
                    .filter(this::mayLead)
                    .findFirst()
                    .orElse(placed.items.get(0).bin);
            var leader = bins.add(placed, placed.topic(), placed.number, placed.partition.bytesPerSecond(), bin);
            if (placed.mayChange) {
                bins.release(leader);
                leaders.add(leader);
            }
        }
        new Spread<>(bins, TRAFFIC).even(false);
        return leaders.stream()
                .map(this::move)
                .filter(move -> !move.to().equals(move.partition().replicas())
                        || move.to().get(0) != move.partition().leader())
                .toList();
    }

    private Move move(Bins.Item<Placement> leader) {
        List<Integer> to = leader.value.items.stream()
                .map(item -> item.bin)
                .sorted(Comparator.comparingInt(bin -> brokers.get(bin).isDemoted() ? 2 : bin == leader.bin ? 0 : 1))
                .map(bin -> brokers.get(bin).id())
                .toList();
        return new Move(leader.value.partition, to, "", leader.value.isRequired);
    }

    private boolean mayLead(int bin) {
        return !brokers.get(bin).isDemoted() && !brokers.get(bin).isLeaving();
    }
}
