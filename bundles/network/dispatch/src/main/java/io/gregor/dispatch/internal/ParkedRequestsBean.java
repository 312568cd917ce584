package io.gregor.dispatch.internal;

import io.gregor.dispatch.internal.handler.ApiTable;
import io.gregor.dispatch.internal.handler.HandlerRegistry;
import io.gregor.dispatch.internal.jmx.ReadOnlyBean;
import java.util.List;
import java.util.function.Function;
import javax.management.MBeanInfo;
import org.jspecify.annotations.Nullable;

/** The MBean with the number and size of the requests that wait for a handler. Shared: any thread. */
final class ParkedRequestsBean extends ReadOnlyBean {
    private static final MBeanInfo INFO =
            info(ParkedRequestsBean.class, List.of(attribute("Count", Integer.class), attribute("Bytes", Long.class)));

    private final HandlerRegistry registry;

    ParkedRequestsBean(HandlerRegistry registry) {
        super(INFO);
        this.registry = registry;
    }

    @Override
    protected Function<String, @Nullable Object> read() {
        ApiTable table = registry.table();
        return name -> switch (name) {
            case "Count" -> table.waitingRequests();
            case "Bytes" -> table.waitingBytes();
            default -> null;
        };
    }
}
