package io.gregor.internal.dispatch;

import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;

/** Which APIs the role serves just now. A service of dispatch, with the property {@code role}. Shared: any thread. */
public interface ServedApis {
    /** The served keys and versions. Returns the same object until the handlers change. Do not modify it. */
    Snapshot current();

    /** What is served; compare by identity to know whether it changed. */
    record Snapshot(ApiVersionCollection apis) {}
}
