package io.gregor.controller.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.AclDeleteResult.AclBindingDeleteResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AclCreationsTest {
    @Test
    void eachAclGetsItsOwnResultInTheOrderOfTheRequest() {
        AclCreations creations = AclCreations.of(
                List.of(topic(""), topic("a"), topic("x").setResourceType(ResourceType.CLUSTER.code()), topic("b")));

        List<AclCreationResult> results = creations.results(
                List.of(AclCreateResult.SUCCESS, new AclCreateResult(new NotControllerException("elsewhere"))));

        assertThat(creations.valid()).extracting(acl -> acl.pattern().name()).containsExactly("a", "b");
        assertThat(results)
                .extracting(result -> Errors.forCode(result.errorCode()))
                .containsExactly(Errors.INVALID_REQUEST, Errors.NONE, Errors.INVALID_REQUEST, Errors.NOT_CONTROLLER);
        assertThat(results)
                .extracting(AclCreationResult::errorMessage)
                .containsExactly(
                        "Invalid empty resource name",
                        "",
                        "The only valid name for the CLUSTER resource is kafka-cluster",
                        "elsewhere");
    }

    @Test
    void onlyWhatWasCreatedIsWaitedFor() {
        AclCreations creations = AclCreations.of(List.of(topic("a"), topic("b")));

        List<AclBinding> created = creations.created(
                List.of(new AclCreateResult(new InvalidRequestException("no")), AclCreateResult.SUCCESS));

        assertThat(created).extracting(acl -> acl.pattern().name()).containsExactly("b");
    }

    @ParameterizedTest
    @EnumSource(
            value = PatternType.class,
            names = {"ANY", "MATCH"})
    void patternsOfFiltersAreRefused(PatternType type) {
        List<AclCreation> asked = List.of(topic("a").setResourcePatternType(type.code()));

        assertThatThrownBy(() -> AclCreations.of(asked)).isInstanceOf(InvalidRequestException.class);
    }

    @Test
    void operationsOfFiltersAreRefused() {
        List<AclCreation> asked = List.of(topic("a").setOperation(AclOperation.ANY.code()));

        assertThatThrownBy(() -> AclCreations.of(asked)).isInstanceOf(InvalidRequestException.class);
    }

    @Test
    void anIpv6HostIsStoredInFullAndDeletedAsItWasTyped() {
        AclCreation creation = topic("a").setHost("::1");
        AclBinding typed = CreateAclsRequest.aclBinding(creation);
        AclBinding stored = AclCreations.of(List.of(creation)).valid().get(0);
        AclDeletions deletions = new AclDeletions(List.of(typed.toFilter(), stored.toFilter()));

        List<AclDeleteResult> results = deletions.results(deletions.filters().stream()
                .map(filter -> new AclDeleteResult(Stream.of(typed, stored)
                        .filter(filter::matches)
                        .map(AclBindingDeleteResult::new)
                        .toList()))
                .toList());

        assertThat(stored.entry().host()).isEqualTo("0:0:0:0:0:0:0:1");
        assertThat(results)
                .extracting(result -> result.aclBindingDeleteResults().size())
                .containsExactly(2, 1);
    }

    private static AclCreation topic(String name) {
        return new AclCreation()
                .setResourceType(ResourceType.TOPIC.code())
                .setResourceName(name)
                .setResourcePatternType(PatternType.LITERAL.code())
                .setPrincipal("User:alice")
                .setHost("*")
                .setOperation(AclOperation.READ.code())
                .setPermissionType(AclPermissionType.ALLOW.code());
    }
}
