package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the mistakes with which {@code agent} does not start. */
@Timeout(60)
class NodeUsageTest {
    private static final String ALONE = " --bind-port 0 --seed 127.0.0.1:1";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "agent --bind 10.1.2.3|Set --key-file or GOSSIP_DISCOVERY_SECURITY_KEY",
                "agent --bind 10.1.2.3|use --no-encryption",
                "agent --bind localhost|--bind is 'localhost'",
                "agent --seed 192.0.2.77|add --bind 0.0.0.0",
                "agent --consul 0.0.0.0:0 ALONE|Set --token-file",
                "agent --dns 0.0.0.0:0 ALONE|add dns to --open",
                "agent --consul 0 --open consull|--open names 'consull'",
                "agent --consul 0 --tls-key key.pem|Set both --tls-certificate and --tls-key",
                "agent --token-file tokens|--token-file has no effect without a port",
                "agent --tokenfile http://me:secret@old|Did you mean --token-file",
                "agent --service db ALONE|Write db=5432",
                "agent --tag a --service db=1 ALONE|--tag belongs to a service. Write --service",
                "agent --health /healthz ALONE|--health belongs to a service",
                "agent --service db=1 --metadata team ALONE|--metadata is 'team'. Write NAME=VALUE",
                "agent --service db=1 --health healthz ALONE|Write a path such as /healthz",
                "agent --service db=1 --health /100% ALONE|--health is '/100%'",
                "agent --service db=127.0.0.1:1 --health / ALONE|Leave the host out of --service",
                "agent --service db=1 --health / --no-probe ALONE|--no-probe forbids the --health",
                "agent --no-probe --service db=1 ALONE|--no-probe belongs to a service",
                "agent --drain -1|--drain is negative"
            })
    void theErrorNamesTheOption(String arguments, String expected) {
        assertThat(error("", arguments.replace(" ALONE", ALONE)))
                .contains(expected)
                .doesNotContain("cret");
    }

    @Test
    void aTagThatIsTooLongNamesItsService() {
        assertThat(error("", "agent --service db=1 --tag " + "a".repeat(100_000) + ALONE))
                .contains("Change --tag or --metadata of --service db=1");
    }

    @Test
    void aReadOnlyKeyCannotJoin() {
        assertThat(error("read-" + "A".repeat(43) + "=", "agent" + ALONE))
                .contains("GOSSIP_DISCOVERY_SECURITY_KEY is a read-only key");
    }

    private static String error(String key, String arguments) {
        StringWriter err = new StringWriter();
        int code = TestCluster.commandLine(key, new StringWriter(), err).execute(arguments.split(" "));
        assertThat(code).as("%s", err).isEqualTo(2);
        return err.toString();
    }
}
