package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Tests the mistakes with which {@code agent} and {@code run} do not start. */
@Timeout(60)
class NodeUsageTest {
    private static final String ALONE = " --bind-port 0 --seed 127.0.0.1:1";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "agent --bind 10.1.2.3|Set --key-file or GOSSIP_DISCOVERY_SECURITY_KEY",
                "agent --bind 10.1.2.3|add --no-encryption",
                "agent --bind localhost|--bind is 'localhost'",
                "agent --seed 192.0.2.77|add --bind 0.0.0.0",
                "agent --eureka 0.0.0.0:0 ALONE|Set --token-file",
                "agent --dns 0.0.0.0:0 ALONE|add dns to --open",
                "agent --consul 0 --open consull|--open names 'consull'",
                "agent --consul 0 --tls-key key.pem|Set both --tls-certificate and --tls-key",
                "agent --token-file tokens|--token-file has no effect without a port",
                "agent --eureka 0 --copy-from http://me:se^cret@old/eureka|--copy-from is no URL",
                "agent --eureka 0 --copyfrom http://me:secret@old/eureka|Did you mean --copy-from",
                "agent --service db ALONE|Write db=5432",
                "run --service a --port 1 python --secure|Write -- before the program",
                "run --service a --port 0 -- python|--port must be",
                "run --service a --port 1 --health healthz ALONE -- python|such as /healthz"
            })
    void theErrorNamesTheOption(String arguments, String expected) {
        assertThat(error("", arguments.replace(" ALONE", ALONE)))
                .contains(expected)
                .doesNotContain("cret");
    }

    @Test
    void aReadOnlyKeyCannotJoin() {
        assertThat(error("read-" + "A".repeat(43) + "=", "agent" + ALONE))
                .contains("GOSSIP_DISCOVERY_SECURITY_KEY is a read-only key");
    }

    @Test
    void runDoesNotListAnotherProgram() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            int port = other.getLocalPort();

            assertThat(error("", "run --service a --port " + port + ALONE + " -- python"))
                    .contains("Another program listens at 127.0.0.1:" + port);
        }
    }

    private static String error(String key, String arguments) {
        StringWriter err = new StringWriter();
        int code =
                TestCluster.commandLine(key, new StringWriter(), err).execute(arguments.split(" "));
        assertThat(code).as("%s", err).isEqualTo(2);
        return err.toString();
    }
}
