package io.gossipdiscovery.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.applications.CommandLine;
import io.gossipdiscovery.applications.SmallApplication;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Texts that users read if their application does not start. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class StartupErrorsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bind.address=10.1.2.3|openssl rand -base64 32",
                "security.key=${GOSSIP_KEY}|GOSSIP_KEY is not set",
                "security.key=KEY,${NEXT_KEY}|NEXT_KEY is not set",
                "security.key-file=${KEY_FILE}|KEY_FILE is not set",
                "security.key=KEY KEY|openssl rand -base64 32",
                "security.key=read-KEY|is a read-only key, with which no node can join",
                "security.key-file=KEY|Cannot read the file"
            })
    void noErrorAboutTheKeyContainsAKey(String setting, String text, CapturedOutput output) {
        startFails("gossip.discovery." + setting.replaceAll("\\bKEY\\b", "A".repeat(43) + "="));

        assertThat(output.getAll()).contains(text).doesNotContainPattern("[A-Za-z0-9+/]{43}=");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bind.address=10.1.2.3|bind.address is 10.1.2.3|gossip.discovery.security.key",
                "service-name=bad_name|service-name is 'bad_name'|letters, digits",
                "registration.health-group=nonsense|registration.health-group is 'nonsense'|group.nonsense.include"
            })
    void anInvalidPropertyIsNamedWithItsFix(String setting, String problem, String fix, CapturedOutput output) {
        startFails("gossip.discovery." + setting);

        assertThat(output)
                .containsSubsequence(
                        "APPLICATION FAILED TO START", "Description:", "gossip.discovery." + problem, "Action:", fix);
    }

    @Test
    void aVariableThatIsNotSetIsNoReasonForANewKey(CapturedOutput output) {
        startFails("gossip.discovery.security.key=${GOSSIP_KEY}");

        assertThat(output).contains("Set GOSSIP_KEY as in the other").doesNotContain("openssl");
    }

    @Test
    void aHealthGroupNeedsTheHealthEndpoint(CapturedOutput output) {
        startFails(
                "gossip.discovery.registration.health-group=readiness",
                "management.endpoints.web.exposure.include=info");

        assertThat(output)
                .containsSubsequence(
                        "health-group is 'readiness', but the health endpoint is disabled",
                        "management.endpoints.web.exposure.include");
    }

    @Test
    void aPortInUseIsNamed(CapturedOutput output) throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            int port = taken.getLocalPort();

            startFails("gossip.discovery.bind.port=" + port);

            assertThat(output)
                    .containsSubsequence(
                            "bind.port " + port + " is not free at 127.0.0.1",
                            "set gossip.discovery.bind.port to a free port");
        }
    }

    /** No machine has the address 192.0.2.77, because it is reserved for documentation. */
    @Test
    void anAddressOfAnotherMachineIsNamed(CapturedOutput output) {
        startFails("gossip.discovery.bind.address=192.0.2.77", "gossip.discovery.security.mode=none");

        assertThat(output)
                .containsSubsequence(
                        "bind.address 192.0.2.77 is not an address of this machine",
                        "Set gossip.discovery.bind.address to an IP address of this machine");
    }

    private static void startFails(String... settings) {
        CommandLine arguments = new CommandLine(
                "spring.application.name=shop",
                "server.port=0",
                "gossip.discovery.bind.port=0",
                "gossip.discovery.seeds=",
                "eureka.client.enabled=false",
                "gossip.discovery.enabled=true",
                "spring.main.banner-mode=off",
                "logging.level.root=error");
        SpringApplication application = new SpringApplication(SmallApplication.class);
        application.setRegisterShutdownHook(false);
        try {
            application.run(arguments.and(settings).toArray()).close();
        } catch (RuntimeException expected) {
            return;
        }
        throw new AssertionError("started with " + String.join(", ", settings));
    }
}
