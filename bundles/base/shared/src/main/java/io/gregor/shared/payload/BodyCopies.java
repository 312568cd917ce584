package io.gregor.shared.payload;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Copies the bodies of Kafka's requests and responses for filters. Kafka's {@code duplicate()} loses unknown tagged fields and fails on records
 * in a file, and several of the constructors are private. Immutable.
 */
public final class BodyCopies {
    /** The links with which Kafka's keyed collections chain their elements. */
    private static final List<String> LINKS = List.of("next", "prev");

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = Stream.of(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()) && !LINKS.contains(field.getName()))
                    .toList();
            fields.forEach(field -> field.setAccessible(true));
            return fields;
        }
    };

    private BodyCopies() {}

    /** Returns a changed copy of a request. */
    public static <T extends ApiMessage> AbstractRequest edited(
            AbstractRequest body, Class<T> type, Consumer<? super T> change) {
        return edited(body.getClass(), type.cast(body.data()), body.version(), change);
    }

    /** Returns a changed copy of the response to a request of this version. */
    public static <T extends ApiMessage> AbstractResponse edited(
            AbstractResponse body, short version, Class<T> type, Consumer<? super T> change) {
        return edited(body.getClass(), type.cast(body.data()), version, change);
    }

    /** The second copy builds the keyed collections anew, because the filter may have renamed their elements. */
    private static <B, T extends ApiMessage> B edited(
            Class<B> body, T data, short version, Consumer<? super T> change) {
        try {
            T copy = copyOf(data);
            change.accept(copy);
            return construct(body, copyOf(copy), version);
        } catch (InvocationTargetException refused) {
            throw new IllegalArgumentException("the changed body is not valid: " + refused.getCause(), refused);
        } catch (ReflectiveOperationException otherKafka) {
            throw new IllegalStateException("a body cannot be copied: class=" + body.getName(), otherKafka);
        }
    }

    /** Where a class has both constructors, the constructor with a version changes the data. */
    private static <B> B construct(Class<B> body, ApiMessage data, short version) throws ReflectiveOperationException {
        for (Constructor<?> constructor : body.getDeclaredConstructors()) {
            if (List.of(constructor.getParameterTypes()).equals(List.of(data.getClass()))) {
                constructor.setAccessible(true);
                return body.cast(constructor.newInstance(data));
            }
        }
        Constructor<B> withVersion = body.getDeclaredConstructor(data.getClass(), short.class);
        withVersion.setAccessible(true);
        return withVersion.newInstance(data, version);
    }

    @SuppressWarnings("unchecked") // A copy has the class of its original.
    private static <T extends Message> T copyOf(T message) throws ReflectiveOperationException {
        T copy = (T) message.getClass().getConstructor().newInstance();
        for (Field field : FIELDS.get(message.getClass())) {
            field.set(copy, copyOfValue(field.get(message)));
        }
        return copy;
    }

    /** All other values are immutable, or are records. */
    private static @Nullable Object copyOfValue(@Nullable Object value) throws ReflectiveOperationException {
        return switch (value) {
            case Message message -> copyOf(message);
            case Collection<?> elements -> copyOfElements(elements);
            case byte[] bytes -> bytes.clone();
            case ByteBuffer bytes -> ByteBuffer.wrap(Utils.toArray(bytes));
            case null, default -> value;
        };
    }

    @SuppressWarnings("unchecked") // A keyed collection gets copies of its own elements.
    private static Collection<@Nullable Object> copyOfElements(Collection<?> elements)
            throws ReflectiveOperationException {
        Collection<@Nullable Object> copy = elements instanceof List
                ? new ArrayList<>(elements.size())
                : elements.getClass().getConstructor().newInstance();
        for (Object element : elements) {
            copy.add(copyOfValue(element));
        }
        return copy;
    }
}
