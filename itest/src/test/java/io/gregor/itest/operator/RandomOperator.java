package io.gregor.itest.operator;

import io.gregor.itest.WarmClassArchive;
import io.gregor.itest.cluster.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Draws steps from all subjects, and has each subject check the nodes after every step. */
final class RandomOperator implements AutoCloseable {
    private static final int STEPS_PER_REPORT = 50;
    private static final int CLIENT_PERCENT = Integer.getInteger("gregor.operator.clients", 15);
    private static final int STOP_PERCENT = Integer.getInteger("gregor.operator.stops", 4);
    private static final int PAIR_PERCENT = Integer.getInteger("gregor.operator.pairs", 4);
    private static final int LEDGER_PERCENT = 5;
    private static final int PROTECTION_PERCENT = 12;
    private static final int RELAY_PERCENT = Integer.getInteger("gregor.operator.relays", 15);

    private final long seed;
    private final boolean hasPlugins;
    private final PluginFiles plugins;
    private final int maskPercent;
    private final Masks masks;
    private final int filePercent;
    private final StateFiles stateFiles;
    private final AdminClients clients;
    private final StoppedApplies stops;
    private final CommandPairs pairs;
    private final Relays relays;
    private final Ledgers ledgers;
    private final Dice protectionDice;
    private final Wardens wardens;
    private final ReturningTopic returning;
    private final Site site;
    private final Machines machines;
    private final FileEdits files;
    private final List<Subject> subjects = new ArrayList<>();
    private final Map<String, Integer> kinds = new TreeMap<>();
    private Entrances entrances;

    RandomOperator(Path directory, int nodes, long seed, boolean hasPlugins, int maskPercent, int filePercent) {
        this.filePercent = filePercent;
        this.maskPercent = maskPercent;
        this.hasPlugins = hasPlugins;
        this.seed = seed;
        site = Site.in(directory, nodes, seed);
        machines = new Machines(site);
        Changes changes = new Changes(site, subjects);
        files = new FileEdits(site, changes);
        relays = new Relays(site, changes, new Dice(43 * seed + 4), directory);
        OpenListeners open = new OpenListeners(site, machines, relays);
        plugins = new PluginFiles(site, new Dice(~seed));
        Rollouts rollouts = new Rollouts(site, changes);
        ledgers = new Ledgers(site, new Dice(47 * seed + 5));
        protectionDice = new Dice(53 * seed + 6);
        wardens = new Wardens(site, protectionDice);
        returning = new ReturningTopic(site, protectionDice);
        subjects.addAll(List.of(
                new Processes(site),
                ledgers,
                wardens,
                returning,
                machines,
                changes,
                files,
                open,
                new ListenerCommands(site, changes, Scope.NODE),
                new ListenerCommands(site, changes, Scope.CLUSTER),
                new Certificates(site, changes, machines, open),
                new Pools(site, changes, open),
                new ClusterValues(site, changes),
                new EverydayKeys(site, changes, files),
                rollouts,
                new Homes(site, subjects, plugins, rollouts),
                new HiddenEdits(),
                relays));
        masks = new Masks(site, new Dice(Long.rotateLeft(seed, Integer.SIZE)));
        stateFiles = new StateFiles(site, changes, open, new Dice(seed * seed), this::follow);
        clients = new AdminClients(site, new Dice(31 * seed + 1));
        stops = new StoppedApplies(site, new Dice(37 * seed + 2), () -> check(false));
        pairs = new CommandPairs(site, new Dice(41 * seed + 3));
        if (hasPlugins) {
            subjects.add(new ServedPlugins(plugins));
        }
    }

    /**
     * Returns an operator who changes how clients and nodes get in, and restarts nodes. The model of the other subjects knows neither
     * SASL nor client certificates, so their steps are left out.
     */
    static RandomOperator withClients(Path directory, int nodes, long seed) {
        RandomOperator operator = new RandomOperator(directory, nodes, seed, false, 0, 0);
        operator.entrances = new Entrances(operator.site, directory);
        operator.subjects.removeIf(subject -> !(subject instanceof Processes));
        operator.subjects.add(operator.entrances);
        operator.subjects.add(new QuorumProtocols(operator.site, directory));
        return operator;
    }

    /** Starts the nodes and takes the steps. A failure has all commands so far, and the options that repeat them. */
    void work(int steps) {
        List<Step> lots = lots(subjects.stream().flatMap(subject -> subject.steps().stream()));
        List<Step> pluginLots = lots(plugins.steps().stream());
        List<Step> protectionLots = lots(Stream.concat(wardens.ownSteps().stream(), returning.ownSteps().stream()));
        long startNs = System.nanoTime();
        int number = 0;
        try {
            start();
            while (number < steps) {
                // Masks and plugins have dice of their own, so the other steps of a seed are the same with them and
                // without.
                if (entrances == null && site.down().isEmpty() && ledgers.dice().inPercent(LEDGER_PERCENT)) {
                    take(ledgers.ownSteps(), ledgers.dice(), ++number);
                } else if (maskPercent > 0
                        && !site.running().isEmpty()
                        && protectionDice.inPercent(PROTECTION_PERCENT)) {
                    take(protectionLots, protectionDice, ++number);
                } else if (maskPercent > 0
                        && site.down().isEmpty()
                        && stops.dice().inPercent(STOP_PERCENT)) {
                    take(lots(stops.steps().stream()), stops.dice(), ++number);
                } else if (entrances == null
                        && site.down().isEmpty()
                        && pairs.dice().inPercent(PAIR_PERCENT)) {
                    take(lots(pairs.steps().stream()), pairs.dice(), ++number);
                } else if (!site.running().isEmpty() && masks.dice().inPercent(maskPercent)) {
                    take(lots(masks.steps().stream()), masks.dice(), ++number);
                } else if (site.down().isEmpty() && stateFiles.dice().inPercent(filePercent)) {
                    take(lots(stateFiles.steps().stream()), stateFiles.dice(), ++number);
                } else if (entrances == null
                        && !site.running().isEmpty()
                        && clients.dice().inPercent(CLIENT_PERCENT)) {
                    take(lots(clients.steps().stream()), clients.dice(), ++number);
                } else if (entrances == null
                        && site.nodes().size() > 1
                        && relays.dice().inPercent(RELAY_PERCENT)) {
                    take(lots(relays.ownSteps().stream()), relays.dice(), ++number);
                } else if (hasPlugins && plugins.dice().oneIn(2)) {
                    take(pluginLots, plugins.dice(), ++number);
                } else {
                    take(lots, site.dice(), ++number);
                }
                if (number % STEPS_PER_REPORT == 0 || number == steps) {
                    System.out.printf(
                            "operator: nodes=%d seed=%d steps=%d seconds=%d %s%n",
                            site.nodes().size(),
                            seed,
                            number,
                            Duration.ofNanos(System.nanoTime() - startNs).toSeconds(),
                            site.script().counts());
                }
            }
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(report(number, failure), failure);
        }
        kinds.forEach((kind, count) -> System.out.printf("%6d  %s%n", count, kind));
    }

    private static List<Step> lots(Stream<Step> steps) {
        return steps.flatMap(step -> Collections.nCopies(step.weight(), step).stream())
                .toList();
    }

    private void start() {
        WarmClassArchive.ensure();
        site.nodes().forEach(files::create);
        site.nodes().forEach(Node::format);
        site.nodes().forEach(Node::launch);
        site.nodes().forEach(Node::awaitReady);
        check(false);
        if (maskPercent > 0) {
            masks.prepare();
            wardens.prepare();
            returning.prepare();
            check(false);
        }
        if (entrances != null) {
            entrances.prepare();
        }
    }

    /** Draws until a step does something. */
    private void take(List<Step> lots, Dice dice, int number) {
        Script script = site.script();
        int length = script.length();
        Step step;
        do {
            step = dice.pick(lots);
            step.action().accept(dice.pick(site.nodes()));
        } while (script.length() == length);
        script.remark("step " + number);
        kinds.merge(step.kind(), 1, Integer::sum);
        check(step.isAtOnce());
    }

    private void follow() {
        subjects.forEach(subject -> site.nodes().forEach(subject::follow));
    }

    private void check(boolean isAfterCommand) {
        follow();
        if (isAfterCommand) {
            subjects.forEach(subject -> site.running().forEach(subject::checkAtOnce));
        }
        for (Subject subject : subjects) {
            for (Node node : site.running()) {
                Waits.soon().untilAsserted(() -> subject.check(node));
            }
        }
    }

    private String report(int step, Throwable failure) {
        Throwable cause = failure.getCause() instanceof AssertionError awaited ? awaited : failure;
        return """
                the operator has done this:
                %s

                step=%d has failed: %s

                repeat it with: .ci/test 'RandomOperatorIT#%s*' -Dgregor.operator.nodes=%d -Dgregor.operator.seed=%d -Dgregor.operator.steps=%d -Dgregor.operator.plugins=%b -Dgregor.operator.masks=%d -Dgregor.operator.files=%d -Dgregor.operator.clients=%d -Dgregor.operator.stops=%d -Dgregor.operator.pairs=%d -Dgregor.operator.relays=%d
                """.formatted(
                        site.script().text(),
                        step,
                        cause.getMessage(),
                        entrances == null ? "theNodes" : "whoeverFails",
                        site.nodes().size(),
                        seed,
                        step,
                        hasPlugins,
                        maskPercent,
                        filePercent,
                        CLIENT_PERCENT,
                        STOP_PERCENT,
                        PAIR_PERCENT,
                        RELAY_PERCENT);
    }

    @Override
    public void close() {
        Optional.ofNullable(entrances).ifPresent(Entrances::close);
        masks.close();
        relays.close();
        site.close();
        machines.close();
    }
}
