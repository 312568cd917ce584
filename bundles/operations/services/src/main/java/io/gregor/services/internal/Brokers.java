package io.gregor.services.internal;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/** Sends requests to brokers. No request waits behind another. Shared: any thread. */
interface Brokers {
    /** Completes on any thread, within a minute. It fails if no response comes, which is worth another attempt. */
    CompletableFuture<AbstractResponse> call(int brokerId, AbstractRequest.Builder<?> request);
}
