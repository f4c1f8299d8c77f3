package io.gossipdiscovery.bridge.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Address;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AllowedAddressesTest {
    @Test
    void aNameOfLoopbackHasAddressesOnlyForANodeOnLoopback() throws UnknownHostException {
        assertThat(AllowedAddresses.of("localhost", Address.parse("127.0.0.1:7946")))
                .isNotEmpty();
        assertThat(AllowedAddresses.of("localhost", Address.parse("10.0.0.1:7946")))
                .isEmpty();
    }
}
