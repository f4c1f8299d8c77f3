package io.gossipdiscovery.spring.internal.actuator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.InstanceDescriptor;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceStateTest {
    @Test
    void aServiceIsCallableOnlyIfAnInstanceThatGetsCallsReplies() {
        assertThat(state(called(InstanceState.SUSPECT), called(InstanceState.UNREACHABLE)))
                .isEqualTo("NO_REPLY");
        assertThat(state(called(InstanceState.DEAD))).isEqualTo("NO_REPLY");
        assertThat(state(called(InstanceState.SUSPECT), called(InstanceState.UP)))
                .isEqualTo("CALLABLE");
    }

    private static String state(InstanceDescriptor... instances) {
        return ServiceDescriber.state(List.of(instances), null, null).name();
    }

    private static InstanceDescriptor called(InstanceState state) {
        return new InstanceDescriptor(
                "stock-1",
                "10.0.0.7",
                8080,
                false,
                "",
                Map.of(),
                "10.0.0.7:7946",
                state,
                null,
                true,
                null,
                null,
                null,
                null);
    }
}
