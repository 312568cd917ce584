package io.gregor.itest.plugins.filters;

import io.gregor.api.FilteredRequest;
import io.gregor.api.RequestFilter;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.serialization.StringSerializer;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;

/** Has Kafka find its own serializer by name, when it starts and for each DescribeCluster, whose id tells the result. */
public final class SerializingFilter implements BundleActivator, RequestFilter {
    /** In a package that no other bundle sees. */
    public static final class Own extends StringSerializer {}

    @Override
    public void start(BundleContext context) {
        serializer();
        context.registerService(
                RequestFilter.class, this, FrameworkUtil.asDictionary(Map.of("role", "broker", "api.key", 60)));
    }

    /** The settings also name classes of Kafka that the bundle does not import. */
    private static String serializer() {
        return new ProducerConfig(Map.of(
                        "bootstrap.servers",
                        "127.0.0.1:1",
                        "key.serializer",
                        Own.class.getName(),
                        "value.serializer",
                        Own.class.getName()))
                .getClass("value.serializer")
                .getSimpleName();
    }

    @Override
    public void filterRequest(FilteredRequest request) {
        request.answer(new DescribeClusterResponse(new DescribeClusterResponseData().setClusterId(serializer())));
    }

    @Override
    public void stop(BundleContext context) {}
}
