package io.gossipdiscovery.spring.internal.properties;

import static io.gossipdiscovery.spring.BootLine.IS_BOOT_3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code BootLinesIT} of the publishing tests starts real applications with wrong artifacts. */
class BootVersionCheckTest {
    private static final String STARTER_3 = "gossip-discovery-spring-boot3-starter";
    private static final String STARTER_4 = "gossip-discovery-spring-boot-starter";
    private static final String BUS_3 = "gossip-discovery-spring-boot3-cloud-bus";
    private static final String BUS_4 = "gossip-discovery-spring-cloud-bus";

    @Test
    void theStarterNamesItself() throws IOException {
        assertThat(BootVersionCheck.artifactsOnClassPath()).containsExactly(IS_BOOT_3 ? STARTER_3 : STARTER_4);
    }

    @Test
    void theRightArtifactsPass() {
        assertThatNoException().isThrownBy(() -> BootVersionCheck.check("3.4.0", Set.of(STARTER_3, BUS_3)));
        assertThatNoException().isThrownBy(() -> BootVersionCheck.check("4.0.0-RC1", Set.of(STARTER_4, BUS_4)));
    }

    /** A native image may lack the files with the names. */
    @Test
    void unknownArtifactsPass() {
        assertThatNoException().isThrownBy(() -> BootVersionCheck.check("4.2.0", Set.of()));
    }

    @Test
    void theWrongStarterIsNamedWithTheRightOne() {
        assertThatThrownBy(() -> BootVersionCheck.check("4.2.0", Set.of(STARTER_3)))
                .hasMessage(
                        "This application has Spring Boot 4.2.0, so it needs %s, and must not have %s.",
                        STARTER_4, STARTER_3);
    }

    @Test
    void theBusThatBringsTheWrongStarterIsNamedToo() {
        assertThatThrownBy(() -> BootVersionCheck.check("3.5.16", Set.of(STARTER_3, STARTER_4, BUS_4)))
                .hasMessageEndingWith(
                        "needs %s and %s, and must not have %s and %s.", STARTER_3, BUS_3, STARTER_4, BUS_4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.7.18", "3.0.0", "3.3.13"})
    void olderVersionsAreRefused(String boot) {
        assertThatThrownBy(() -> BootVersionCheck.check(boot, Set.of(STARTER_3)))
                .hasMessageEndingWith("Boot %s, but %s needs 3.4 or 3.5.", boot, STARTER_3);
    }
}
