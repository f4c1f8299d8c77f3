package io.gossipdiscovery.demo;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sample's jar does not start if it needs the module for calls, and lacks the right one. */
@Tag("slow")
class CallsModuleIT {
    static final String LOAD_BALANCER = "--gossip.discovery.load-balancer.enabled=true";

    private static final String ADVICE = "Add the dependency io.gossipdiscovery:gossip-discovery-calls";

    @Test
    @Tag("release")
    void theLoadBalancerWithoutTheModuleStopsTheStart() {
        assertStops("without-calls", List.of(), "load-balancer.enabled is true", ADVICE);
    }

    @Test
    void aModuleOfAnotherVersionStopsTheStart(@TempDir Path folder) throws IOException {
        Path jar = Files.copy(SampleProcess.CALLS, folder.resolve("calls.jar"));
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Path manifest = content.getPath("META-INF/MANIFEST.MF");
            Files.writeString(
                    manifest, Files.readString(manifest).replaceFirst("(Implementation-Version:).*", "$1 0.0.1"));
        }

        assertStops(
                "with-other-calls",
                List.of(jar),
                "gossip-discovery-calls has version 0.0.1",
                "Change the dependency to io.gossipdiscovery:gossip-discovery-calls:");
    }

    private static void assertStops(String name, List<Path> libraries, String... message) {
        List<String> settings = List.of(
                LOAD_BALANCER,
                "--gossip.discovery.bind.port=0",
                "--gossip.discovery.cluster=test-" + UUID.randomUUID());
        SampleProcess shop = new SampleProcess("shop", name, libraries, settings);
        try {
            assertThatIllegalStateException().isThrownBy(shop::url).withMessageContainingAll(message);
        } finally {
            shop.kill();
        }
    }
}
