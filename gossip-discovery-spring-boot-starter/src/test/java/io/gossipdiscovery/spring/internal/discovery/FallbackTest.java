package io.gossipdiscovery.spring.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.report.EndedInstance;
import io.gossipdiscovery.internal.report.EndedInstance.Cause;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

class FallbackTest {
    private static final Instance POD = Instance.of("orders", "pod", "10.0.0.1", 8080);
    private static final Instance NAME = Instance.of("orders", "fallback", "orders", 80);

    private Optional<EndedInstance> remembered = Optional.empty();

    @ParameterizedTest
    @CsvSource({
        "LEFT,,true",
        "DEREGISTERED,,true",
        "REPLACED,,true",
        "DIED,CONNECTION_REFUSED,true",
        "DIED,NO_REPLY,false",
        "DIED,FROZEN,false",
        "UNKNOWN,,false"
    })
    void anInstanceIsWithheldUntilItHasCertainlyStopped(
            Cause cause, FailureEvidence evidence, boolean isAllowed) {
        for (Instance withheld :
                List.of(POD.withStatus(InstanceStatus.OUT_OF_SERVICE), POD.withId("canary"))) {
            assertThat(longAfterEnd(NAME, withheld, cause, evidence).restriction().isEmpty())
                    .isEqualTo(isAllowed);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aServiceThatHadTlsGetsOnlyASecureFallback(boolean isSecure) {
        Fallback fallback =
                longAfterEnd(NAME.withSecure(isSecure), POD.withSecure(true), Cause.LEFT, null);

        assertThat(fallback.restriction().orElse("none"))
                .startsWith(isSecure ? "none" : "pod uses TLS");
    }

    /**
     * Returns a fallback that has seen the end of an instance which the node has since forgotten.
     */
    private Fallback longAfterEnd(
            Instance name, Instance last, Cause cause, FailureEvidence evidence) {
        Fallback fallback = new Fallback(name, it -> !it.id().equals("canary"), () -> remembered);
        NodeId node = new NodeId(Address.of(last.host(), 7946), 1);
        remembered = Optional.of(new EndedInstance(node, last, cause, Instant.EPOCH, evidence));
        fallback.see(List.of(), List.of());
        remembered = Optional.empty();
        fallback.see(List.of(), List.of());
        return fallback;
    }
}
