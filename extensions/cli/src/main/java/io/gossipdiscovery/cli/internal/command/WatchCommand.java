package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.ClusterView;
import io.gossipdiscovery.cli.internal.command.ClusterCommand.Answer;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

@Command(name = "watch", description = "Prints each change of a node or instance, until you stop it with Ctrl+C.")
final class WatchCommand implements Callable<Integer> {
    /**
     * An explicit time format, because {@code LocalTime.toString} omits the seconds if they are
     * zero.
     */
    static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    private static final long INTERVAL_MILLIS = 500;

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Gossip gossip;

    @Override
    public Integer call() throws ClusterClient.NoAnswerException, InterruptedException {
        ClusterClient cluster = gossip.cluster();
        ClusterView last = cluster.view();
        print("cluster", last.live().size() + " nodes");
        while (true) {
            Thread.sleep(INTERVAL_MILLIS);
            ClusterView next = cluster.view();
            for (DiffCommand.Difference change : DiffCommand.differences(last.facts(), next.facts())) {
                String now = change.second();
                print(change.what(), now.equals(DiffCommand.UNKNOWN) ? "removed" : now);
            }
            last = next;
        }
    }

    private void print(String what, String status) {
        String time = TIME.format(LocalTime.now(ZoneId.systemDefault()));
        gossip.print(new Answer(
                true,
                Map.of("time", time, "what", what, "status", status),
                List.of(time + "  " + what + ": " + status)));
    }
}
