package io.gregor.junit.wire;

import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges Kafka's generated messages. It does without {@code ApiKeys} and the classes around the messages, which load those of
 * all APIs, and would take that CPU time from the nodes that start. Shared: any thread.
 */
final class Messages {
    /** Faults and guard rails leave this client alone. */
    private static final String CLIENT_ID = "gregor-junit";

    /** The next is not stable yet. */
    private static final short INIT_PRODUCER_ID_VERSION = 5;

    /** Those of errors and of lists, by their names. */
    private static final Map<Class<?>, Map<String, Method>> GETTERS = new ConcurrentHashMap<>();

    private Messages() {}

    /** The nodes have the same classes, so it takes the highest version. */
    static short version(ApiMessage request) {
        return request instanceof InitProducerIdRequestData
                ? INIT_PRODUCER_ID_VERSION
                : request.highestSupportedVersion();
    }

    static ApiMessage exchange(RawClient connection, ApiMessage request) throws IOException {
        short version = version(request);
        boolean isFlexible = !(request instanceof SaslHandshakeRequestData);
        RequestHeaderData header = new RequestHeaderData()
                .setRequestApiKey(request.apiKey())
                .setRequestApiVersion(version)
                .setClientId(CLIENT_ID);
        connection.sendBytes(RawClient.frame(bytes(header, isFlexible ? 2 : 1), bytes(request, version))
                .array());
        ByteBufferAccessor frame = new ByteBufferAccessor(connection.readFrame());
        int answered = new ResponseHeaderData(frame, (short) (isFlexible ? 1 : 0)).correlationId();
        if (answered != header.correlationId()) {
            throw new IllegalStateException("the response to " + api(request) + " has correlationId=" + answered
                    + " instead of " + header.correlationId());
        }
        ApiMessage response = emptyResponse(request);
        response.read(frame, version);
        return response;
    }

    static String api(ApiMessage request) {
        return request.getClass().getSimpleName().replace("RequestData", "");
    }

    /** The errors at all levels of a response, each with its first text. */
    static Map<Errors, String> errors(Message response) {
        Map<Errors, String> errors = new LinkedHashMap<>();
        collect(response, errors);
        return errors;
    }

    private static void collect(@Nullable Object part, Map<Errors, String> errors) {
        if (part instanceof Collection<?> items) {
            items.forEach(item -> collect(item, errors));
        } else if (part instanceof Message message) {
            Map<String, Method> getters = GETTERS.computeIfAbsent(message.getClass(), Messages::getters);
            if (get(message, getters.get("errorCode")) instanceof Short code && code != 0) {
                Errors error = Errors.forCode(code);
                errors.putIfAbsent(
                        error,
                        get(message, getters.get("errorMessage")) instanceof String text && !text.isEmpty()
                                ? text
                                : error.message());
            }
            getters.values().forEach(getter -> collect(get(message, getter), errors));
        }
    }

    private static Map<String, Method> getters(Class<?> type) {
        return Stream.of(type.getMethods())
                .filter(method -> method.getParameterCount() == 0)
                .filter(method -> method.getName().startsWith("error")
                        || Collection.class.isAssignableFrom(method.getReturnType()))
                .filter(method -> !method.getName().equals("unknownTaggedFields"))
                .collect(Collectors.toMap(Method::getName, method -> method));
    }

    private static @Nullable Object get(Message message, @Nullable Method getter) {
        try {
            return getter == null ? null : getter.invoke(message);
        } catch (ReflectiveOperationException changed) {
            throw new LinkageError("this version of Kafka refuses method=" + getter, changed);
        }
    }

    private static ByteBuffer bytes(Message message, int version) {
        return MessageUtil.toByteBufferAccessor(message, (short) version).buffer();
    }

    private static ApiMessage emptyResponse(ApiMessage request) {
        String name = request.getClass().getPackageName() + "." + api(request) + "ResponseData";
        try {
            return Class.forName(name)
                    .asSubclass(ApiMessage.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException changed) {
            throw new LinkageError("this version of Kafka has no class=" + name, changed);
        }
    }
}
