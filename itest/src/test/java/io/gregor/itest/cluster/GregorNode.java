package io.gregor.itest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.GregorProcess.Finished;
import java.util.ArrayList;
import java.util.List;

/** A node of the assembled distribution. Owned by the test thread. */
public final class GregorNode implements ClusterNode {
    private final NodeSpec spec;
    private final String config;
    private GregorProcess process;

    public GregorNode(NodeSpec spec) {
        this.spec = spec;
        this.config = spec.isController() ? "controller.properties" : "broker.properties";
    }

    @Override
    public void format() {
        String file =
                GregorProcess.DISTRIBUTION.resolve("config").resolve(config).toString();
        List<String> arguments = new ArrayList<>(List.of(
                "format", "-t", Cluster.ID, "-c", file, "--home", spec.home().toString()));
        spec.settings().forEach(setting -> arguments.addAll(List.of("--override", setting)));
        Finished formatted = GregorProcess.gregor(spec.home(), arguments.toArray(String[]::new));
        assertThat(formatted.status()).as(formatted.output()).isZero();
    }

    @Override
    public Process launch() {
        if (process == null) {
            process = GregorProcess.launch(
                    config,
                    spec.home(),
                    spec.port(),
                    spec.port(),
                    spec.settings().toArray(String[]::new));
        } else {
            process.launchAgain();
        }
        return process.process();
    }

    @Override
    public String logText() {
        return process == null ? "" : process.logText();
    }

    GregorProcess process() {
        return process;
    }
}
