package io.gregor.handlers.admin.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.api.TopicSettings;
import io.gregor.handlers.admin.internal.ConfigKey;
import io.gregor.handlers.admin.internal.ResourceChange;
import io.gregor.internal.broker.Forwarding;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.plugin.ServingState;
import io.gregor.shared.admin.SettingChange;
import io.gregor.shared.journal.ClientRequest;
import io.gregor.shared.journal.MadeChange;
import io.gregor.shared.topics.PluginTopicChanges;
import io.gregor.shared.topics.PluginTopicConfigs;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeAuthorization;
import io.gregor.testing.FakeReference;
import io.gregor.testing.FakeRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.server.config.DefaultSupportedConfigChecker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PluginTopicsTest {
    private static final String KEY = "filter.a.key";
    private static final String PIN = "filter.a.pin";
    private static final Uuid ID = new Uuid(1, 2);
    private static final ConfigKey ORDERS = new ConfigKey(ConfigResource.Type.TOPIC.id(), "orders");

    private final TopicDefinitions definitions = new TopicDefinitions();
    private final FakeAuthorization authorization = new FakeAuthorization();
    private final List<List<SettingChange>> forwarded = new CopyOnWriteArrayList<>();
    private final List<Long> asked = new CopyOnWriteArrayList<>();
    private volatile MetadataImage image = image(Map.of());
    private final PluginTopics topics = new PluginTopics(
            definitions, Fake.of(ServedMetadata.class, (proxy, method, arguments) -> image), authorization);
    private Supplier<ApiError> controller = () -> ApiError.NONE;

    @AfterEach
    void stop() {
        topics.stop();
    }

    @Test
    void noPluginIsAskedForAClientWithoutTheRight() {
        plugin(1, values -> {});
        authorization.deny("ALTER_CONFIGS orders").deny("CREATE orders").deny("CREATE kafka-cluster");

        assertThat(set(KEY, "x").error()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(create("orders")).containsOnlyKeys(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(asked).isEmpty();
        assertThat(forwarded).isEmpty();
    }

    @Test
    void aNewTopicGetsKafkasErrorsFirst() {
        assertThat(create("orders")).containsOnlyKeys(Errors.TOPIC_ALREADY_EXISTS);
        assertThat(create("twice", "twice")).containsOnlyKeys(Errors.INVALID_REQUEST);
        assertThat(create("a b")).containsOnlyKeys(Errors.INVALID_TOPIC_EXCEPTION);
    }

    @Test
    void anInternalTopicCannotBeGuarded() {
        plugin(1, values -> {});

        assertThat(create("__consumer_offsets")).containsOnlyKeys(Errors.INVALID_CONFIG);
    }

    @Test
    void theLiveVersionChecksAndOneOnTrialOnlyWithoutIt() {
        plugin(1, values -> {});
        plugin(2, values -> {});

        for (Map<Long, ServingState> states : List.of(
                Map.of(2L, ServingState.STAGED),
                Map.of(2L, ServingState.trial(50)),
                Map.of(1L, ServingState.REPLACED),
                Map.of(1L, ServingState.REMOVED, 2L, ServingState.trial(50)))) {
            definitions.servingStates(states);
            set(KEY, "x");
        }

        assertThat(asked).containsExactly(1L, 1L, 2L, 2L);
    }

    @Test
    void aStoredChangeIsRecordedWithoutItsSecretsAndAsEarlierReleasesDid() {
        plugin(1, values -> {});
        image = image(Map.of(KEY, "x"));

        assertThat(recorded(Map.of(KEY, "x"))).isEmpty();
        assertThat(recorded(Map.of(KEY, "y", PIN, "hunter2", "flush.ms", "5")))
                .singleElement()
                .satisfies(made -> assertThat(made.toString())
                        .contains("topic/orders/" + KEY + "=x", KEY + "=y", PIN + "=[hidden]", "flush.ms=5")
                        .doesNotContain("hunter2"))
                .matches(MadeChange::isOfPluginsKeys);
    }

    private List<MadeChange> recorded(Map<String, String> values) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        List<AlterConfigOp> settings = values.entrySet().stream()
                .map(one -> new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), OpType.SET))
                .toList();
        var body = new IncrementalAlterConfigsRequest.Builder(List.of(resource), Map.of(resource, settings), false)
                .build();
        return new ClientRequest(new FakeRequest(body), body, image, authorization)
                .changes(
                        new IncrementalAlterConfigsResponse(0, Map.of(resource, ApiError.NONE)),
                        image,
                        definitions.keys());
    }

    @Test
    void aBundleIsInUseWhileItChecks() {
        plugin(1, values -> assertThat(definitions.inUse(1)).isOne());

        assertThat(set(KEY, "x")).isEqualTo(ApiError.NONE);
        assertThat(definitions.inUse(1)).isZero();
    }

    @Test
    void aChangeIsCheckedAgainWithWhatWasStoredMeanwhile() {
        plugin(1, values -> {
            if (values.getPassword(PIN) != null) {
                throw new ConfigException("not with " + values.getPassword(PIN).value());
            }
        });
        controller = () -> {
            image = image(Map.of(PIN, "hunter2"));
            return new ApiError(PluginTopicChanges.STALE);
        };

        assertThat(set(KEY, "x").message()).isEqualTo("not with [hidden]");
        assertThat(forwarded).hasSize(1);
    }

    @Test
    void aConditionalChangeIsNotRepeatedOnOtherValues() {
        plugin(1, values -> {});
        controller = () -> {
            image = image(Map.of(KEY, "theirs"));
            return new ApiError(PluginTopicChanges.STALE);
        };
        String digest = PluginTopicChanges.digest(Map.of());

        ApiError error = alter(SettingChange.set(KEY, "x"), SettingChange.set(PluginTopicChanges.EXPECTED, digest));

        assertThat(error.error()).isEqualTo(PluginTopicChanges.STALE);
        assertThat(forwarded)
                .containsExactly(
                        List.of(SettingChange.set(KEY, "x"), SettingChange.set(PluginTopicChanges.CHECKED, digest)));
    }

    @Test
    void aChangeThatStaysStaleIsGivenUp() {
        plugin(1, values -> {});
        controller = () -> new ApiError(PluginTopicChanges.STALE);

        assertThat(set(KEY, "x").error()).isEqualTo(PluginTopicChanges.STALE);
    }

    @Test
    void aFailingPluginRefusesButCannotKeepItsLastKey() {
        image = image(Map.of(KEY, "x"));
        plugin(1, values -> {
            throw new NoClassDefFoundError();
        });

        assertThat(set(KEY, "y").message()).contains("failed to check");
        assertThat(alter(new SettingChange(KEY, OpType.DELETE.id(), null))).isEqualTo(ApiError.NONE);
    }

    @Test
    void mistakesGetOneShortLine() {
        plugin(1, values -> {
            throw new ConfigException(KEY, values.getString(KEY), "no schema");
        });

        assertThat(set("filter.a.kye", "x").message()).contains("is unknown", KEY);
        assertThat(set("filter.a\n", "x").message()).startsWith("key=filter.a\\n must be filter.NAME.KEY");
        assertThat(set(PluginTopicChanges.CHECKED, "x").message()).contains("must be filter.NAME.KEY");
        assertThat(set(KEY, "ä".repeat(20_000)).message()).contains("bytes=40000 must be <= 32767");
        assertThat(set(KEY, "x\n".repeat(16_000)).message())
                .hasLineCount(1)
                .hasSizeLessThan(2_100)
                .endsWith("no schema");
        assertThat(forwarded).isEmpty();
    }

    @Test
    void aPluginCannotDefineKafkasKeysOrClasses() {
        definitions.bindSettings(
                reference(1), () -> new ConfigDef().define("retention.ms", Type.INT, Importance.LOW, ""));
        definitions.bindSettings(reference(2), () -> new ConfigDef().define(KEY, Type.CLASS, Importance.LOW, ""));

        assertThat(definitions.keys().byName()).isEmpty();
    }

    private void plugin(long bundleId, Consumer<AbstractConfig> check) {
        definitions.bindSettings(reference(bundleId), new TopicSettings() {
            @Override
            public ConfigDef topicSettings() {
                return new ConfigDef()
                        .define(KEY, Type.STRING, Importance.LOW, "")
                        .define(PIN, Type.PASSWORD, null, Importance.LOW, "");
            }

            @Override
            public void checkTopic(String topic, AbstractConfig proposed) {
                asked.add(bundleId);
                check.accept(proposed);
            }
        });
    }

    private static FakeReference<TopicSettings> reference(long bundleId) {
        return new FakeReference<>(bundleId, 0, bundleId, "a", Map.of());
    }

    private ApiError set(String key, String value) {
        return alter(SettingChange.set(key, value));
    }

    private ApiError alter(SettingChange... changes) {
        FakeRequest request = new FakeRequest(
                new IncrementalAlterConfigsRequest(new IncrementalAlterConfigsRequestData(), (short) 1));
        return topics.alter(request, List.of(new ResourceChange(ORDERS, List.of(changes))), checked -> {
                    forwarded.addAll(checked.values());
                    return CompletableFuture.completedFuture(Map.of(ORDERS, controller.get()));
                })
                .join()
                .get(ORDERS);
    }

    private Map<Errors, Integer> create(String... names) {
        CreateTopicsRequestData data = new CreateTopicsRequestData();
        for (String name : names) {
            CreatableTopic topic = new CreatableTopic().setName(name);
            topic.configs().add(new CreatableTopicConfig().setName(KEY).setValue("x"));
            data.topics().add(topic);
        }
        FakeRequest request = new FakeRequest(new CreateTopicsRequest.Builder(data).build());
        topics.create(request, Fake.of(Forwarding.class, Map.of()));
        await().until(() -> !request.answers().isEmpty());
        return request.answer(CreateTopicsResponse.class).errorCounts();
    }

    private static MetadataImage image(Map<String, String> values) {
        MetadataDelta delta = new MetadataDelta.Builder()
                .setSupportedConfigChecker(new DefaultSupportedConfigChecker())
                .build();
        delta.replay(new TopicRecord().setName("orders").setTopicId(ID));
        values.forEach((key, value) ->
                delta.replay(PluginTopicConfigs.record(ID, key, value).message()));
        return delta.apply(MetadataProvenance.EMPTY);
    }
}
