package io.gregor.itest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.GregorProcess.Finished;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A node of the assembled distribution, or of another release. Owned by the test thread. */
public final class GregorNode implements ClusterNode {
    private final NodeSpec spec;
    private final String config;
    private final Supplier<Path> distribution;
    private GregorProcess process;

    public GregorNode(NodeSpec spec) {
        this(spec, () -> GregorProcess.DISTRIBUTION);
    }

    /** Asks for the distribution at each start. */
    public GregorNode(NodeSpec spec, Supplier<Path> distribution) {
        this.spec = spec;
        this.distribution = distribution;
        this.config = spec.isController() ? "controller.properties" : "broker.properties";
    }

    @Override
    public void format() {
        String file = distribution.get().resolve("config").resolve(config).toString();
        List<String> arguments = new ArrayList<>(List.of(
                "format", "-t", Cluster.ID, "-c", file, "--home", spec.home().toString()));
        arguments.addAll(spec.formatOptions());
        spec.settings().forEach(setting -> arguments.addAll(List.of("--override", setting)));
        Finished formatted = GregorProcess.gregor(distribution.get(), spec.home(), arguments.toArray(String[]::new));
        assertThat(formatted.status()).as(formatted.output()).isZero();
    }

    @Override
    public Process launch() {
        if (process == null) {
            process = GregorProcess.prepare(
                    config,
                    spec.home(),
                    spec.port(),
                    spec.port(),
                    spec.settings().toArray(String[]::new));
        }
        process.launchFrom(distribution.get());
        return process.process();
    }

    @Override
    public String logText() {
        return process == null ? "" : process.logText();
    }
}
