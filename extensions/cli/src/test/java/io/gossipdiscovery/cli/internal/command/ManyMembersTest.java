package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that ask every node get answers whose size does not grow with the cluster. */
class ManyMembersTest {
    @ParameterizedTest
    @ValueSource(strings = {"wait orders --timeout 0", "explain orders", "settings"})
    void theBytesAreLinearInTheMembers(String command) throws IOException {
        assertThat(bytes(command, 400)).isLessThan(5 * bytes(command, 100));
    }

    private static long bytes(String command, int size) throws IOException {
        try (StandIns cluster = new StandIns(size)) {
            TestCluster.Result result = cluster.run(command);
            assertThat(result.code()).as(result.toString()).isZero();
            assertThat(cluster.asked).hasSize(size);
            return cluster.sentBytes.get();
        }
    }

    @Test
    void aBugReportIsLinearInTheMembersEvenIfATenthAreSuspect(@TempDir Path folder) throws IOException {
        try (StandIns small = new StandIns(100);
                StandIns large = new StandIns(400)) {
            writeBugReport(small, folder.resolve("small.txt"));
            writeBugReport(large, folder.resolve("large.txt"));

            assertThat(large.sentBytes.get()).isLessThan(5 * small.sentBytes.get());
            assertThat(large.requests.get()).isLessThan(5 * small.requests.get());
        }
    }

    private static void writeBugReport(StandIns cluster, Path file) {
        int last = cluster.members.size() - 1;
        for (int i = last; i > 0; i -= 10) {
            cluster.suspect(i);
        }
        assertThat(cluster.run("debug", "--file", file.toString()).code()).isZero();
        assertThat(file)
                .content()
                .contains("know the same", "for all nodes that were asked")
                .contains("== explain " + cluster.address(last), "== node " + cluster.address(last));
    }

    @Test
    void theLastNodeIsFoundIfItLacksAService() throws IOException {
        try (StandIns cluster = new StandIns(50)) {
            cluster.views.put(cluster.address(49), cluster.members.subList(10, 50));

            assertThat(cluster.run("wait service-0 --timeout 0").out())
                    .isEqualToIgnoringNewLines(cluster.address(49) + " knows 0 of 1 healthy instances");
            assertThat(cluster.run("explain service-0").out())
                    .contains("49 of 50 nodes would call", "No instance to call for " + cluster.address(49));
        }
    }

    @Test
    void waitNoticesThatItsSeedLacksMembers() throws IOException {
        try (StandIns cluster = new StandIns(50)) {
            cluster.views.put(cluster.address(0), cluster.members.subList(0, 49));

            assertThat(cluster.run("wait orders --timeout 0").out()).contains("knows new nodes");
        }
    }

    @Test
    void reachFindsTheOneBlockedPairWithoutReadingAllPairs() throws IOException {
        try (StandIns cluster = new StandIns(400)) {
            cluster.unanswered.put(cluster.address(398), cluster.address(1));
            cluster.blocked.put(cluster.address(1), cluster.address(398));
            cluster.unanswered.put(cluster.address(399), cluster.address(2)); // only the reply was lost

            assertThat(cluster.run("reach").out().lines().filter(it -> it.startsWith("No ")))
                    .containsExactly("No UDP from " + cluster.address(398) + " to " + cluster.address(1));
            assertThat(cluster.sentBytes.get())
                    .as("all pairs need 4 MB in each of two rounds")
                    .isLessThan(1_200_000);
        }
    }
}
