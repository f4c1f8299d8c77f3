package io.gossipdiscovery.cli.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OptionNamesTest {
    @Test
    void adviceNamesTheOptionsOfTheAgent() {
        assertThat(
                        OptionNames.in(
                                "Check the address (gossip.discovery.registration.host and port). Otherwise set advertise.address and advertise.port."))
                .isEqualTo("Check the address (--service). Otherwise set --advertise and --advertise-port.");
    }
}
