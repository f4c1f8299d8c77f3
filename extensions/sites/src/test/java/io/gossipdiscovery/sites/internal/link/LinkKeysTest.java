package io.gossipdiscovery.sites.internal.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.sites.internal.link.SiteSettings.LinkSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class LinkKeysTest {
    private static final String OLD = "A".repeat(43) + "=";
    private static final String NEW = "B".repeat(42) + "A=";
    private static final byte[] CONTENT = {1, 2, 3};

    @TempDir
    private Path folder;

    private LinkKeys keys(String home, String site) throws IOException {
        return new LinkKeys(
                home,
                new LinkSettings(
                        site,
                        Files.writeString(folder.resolve(home), OLD),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of()));
    }

    private static void assertLinked(LinkKeys from, LinkKeys to) throws PollFailure.Found {
        byte[] poll = from.ciphers().ownPolls().encrypt(CONTENT);
        byte[] answer = to.ciphers().ownAnswers().encrypt(CONTENT);

        assertThat(to.ciphers().theirPolls().decrypt(poll)).isEqualTo(CONTENT);
        assertThat(from.ciphers().theirAnswers().decrypt(answer)).isEqualTo(CONTENT);
    }

    @Test
    void noStepOfARotationBreaksTheLink() throws Exception {
        LinkKeys eu = keys("eu", "us");
        LinkKeys us = keys("us", "eu");
        for (List<String> step : List.of(List.of(OLD, NEW), List.of(NEW, OLD), List.of(NEW))) {
            for (LinkKeys side : List.of(eu, us)) {
                Files.write(side.link().keyFile(), step);
                side.reload(NodeConfig.local().security(), List.of());
                assertLinked(eu, us);
                assertLinked(us, eu);
            }
        }

        assertThatThrownBy(() -> assertLinked(keys("eu", "us"), us)).hasMessage("OTHER_KEY");
    }

    @Test
    void aBrokenFileKeepsTheKeysAndWarnsOnce(CapturedOutput output) throws Exception {
        LinkKeys eu = keys("eu", "us");
        for (String broken : List.of("", NEW + "\nsecret", "plain")) {
            Files.writeString(eu.link().keyFile(), broken);
            eu.reload(NodeConfig.local().security(), List.of());
        }

        assertLinked(eu, keys("us", "eu"));
        BackgroundLog.flush();
        assertThat(output.getAll()).containsOnlyOnce("keeps its old keys").doesNotContain(NEW, "secret");
    }

    @Test
    void aMessageHasOnlyOneUse() throws IOException {
        LinkKeys.Ciphers eu = keys("eu", "us").ciphers();
        for (LinkCipher other : List.of(eu.theirAnswers(), eu.theirPolls(), eu.ownAnswers())) {
            byte[] poll = eu.ownPolls().encrypt(CONTENT);
            assertThatThrownBy(() -> other.decrypt(poll)).hasMessage("OTHER_NAMES");

            System.arraycopy(other.encrypt(CONTENT), 0, poll, 0, 9); // forges the ids
            assertThatThrownBy(() -> other.decrypt(poll)).hasMessage("DAMAGED");
        }
    }
}
