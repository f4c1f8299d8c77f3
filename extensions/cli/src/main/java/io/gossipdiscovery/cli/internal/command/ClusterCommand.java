package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.cli.internal.ClusterCalls;
import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.common.SimilarNames;

import picocli.CommandLine.ParentCommand;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;

/** A command that asks the cluster something, prints the answer and ends. */
abstract class ClusterCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli
    Gossip gossip;

    abstract Answer ask(ClusterClient cluster)
            throws ClusterClient.NoAnswerException, InterruptedException;

    @Override
    public Integer call() throws ClusterClient.NoAnswerException, InterruptedException {
        Answer answer = ask(gossip.cluster());
        gossip.print(answer);
        return answer.isYes() ? 0 : 1;
    }

    /**
     * The result of a command.
     *
     * @param isYes whether the command's check has passed, which gives exit code 0 rather than 1
     * @param data the content of the JSON output, made of maps, lists, strings and numbers
     * @param text the lines of the text output
     */
    record Answer(boolean isYes, Object data, List<String> text) {
        /**
         * Maximum number of names printed in one list. The rest are summarized, as in "and 7
         * others".
         */
        private static final int MAX_NAMES = 5;

        /**
         * Returns a copy with a line for each problem. If there is any, the command's check counts
         * as failed.
         */
        Answer with(List<Problem> problems) {
            List<String> lines = new ArrayList<>(text);
            problems.forEach(it -> lines.add(it.text()));
            return new Answer(isYes && problems.isEmpty(), data, lines);
        }

        /** Returns a copy that reports the failing calls as problems, and says what is unknown. */
        Answer with(ClusterCalls calls) {
            Answer answer = with(calls.problems());
            List<String> lines = new ArrayList<>(answer.text);
            lines.addAll(calls.gaps());
            return new Answer(answer.isYes, data, lines);
        }

        /** Creates an answer whose text and JSON output contain the same lines. */
        static Answer of(List<String> lines) {
            return new Answer(true, lines, lines);
        }

        /** Creates a failed result for an unknown name, with suggestions of similar names. */
        static Answer unknown(String sentence, String name, Collection<String> known) {
            return new Answer(false, List.of(), List.of(sentence + suggestion(name, known)));
        }

        /** Returns a sentence such as " Did you mean a or b?", or nothing if no name is similar. */
        static String suggestion(String name, Collection<String> known) {
            List<String> similar = SimilarNames.of(name, known);
            return similar.isEmpty() ? "" : " Did you mean " + String.join(" or ", similar) + "?";
        }

        /** Returns names as text, such as "a, b, c, d, e and 7 others". */
        static String names(Collection<String> names) {
            String first = String.join(", ", names.stream().limit(MAX_NAMES).toList());
            int others = names.size() - MAX_NAMES;
            return others > 0 ? first + " and " + others + " others" : first;
        }
    }
}
