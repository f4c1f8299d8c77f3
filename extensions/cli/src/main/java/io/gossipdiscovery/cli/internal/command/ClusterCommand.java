package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.ClusterDiagnosis;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.model.ProblemKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.ParentCommand;

/** A command that asks the cluster something, prints the answer and ends. */
abstract class ClusterCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli
    Gossip gossip;

    abstract Answer ask(ClusterClient cluster) throws ClusterClient.NoAnswerException, InterruptedException;

    @Override
    public Integer call() throws ClusterClient.NoAnswerException, InterruptedException {
        Answer answer = ask(gossip.cluster());
        gossip.print(answer);
        return !answer.isYes() ? 1 : answer.isCertain() ? 0 : Gossip.NO_ANSWER;
    }

    /**
     * The result of a command.
     *
     * @param isYes whether the command's check has passed, which gives exit code 0 rather than 1
     * @param isCertain false if a yes rests on too few answers, which gives exit code 3
     * @param data the content of the JSON output, made of maps, lists, strings and numbers
     * @param text the lines of the text output
     */
    record Answer(boolean isYes, boolean isCertain, Object data, List<String> text) {
        /**
         * Maximum number of names printed in one list. The rest are summarized, as in "and 7
         * others".
         */
        private static final int MAX_NAMES = 5;

        Answer(boolean isYes, Object data, List<String> text) {
            this(isYes, true, data, text);
        }

        /**
         * Returns a copy with a line for each problem. If there is any, the command's check counts
         * as failed.
         */
        Answer with(List<Problem> problems) {
            List<String> lines = new ArrayList<>(text);
            problems.forEach(it -> lines.add(it.text()));
            return new Answer(isYes && problems.isEmpty(), data, lines);
        }

        /**
         * Returns a copy that ends with a diagnosis. The answer is no if most calls to a service
         * fail, or if there is a problem of one of the given kinds.
         */
        Answer with(ClusterDiagnosis found, Set<ProblemKind> kinds) {
            List<Problem> problems = found.diagnosis();
            Predicate<Problem> isOutage = it -> it.affectsCalls()
                            && (it.kind().isAboutCalls() || !it.affected().isEmpty())
                    || kinds.contains(it.kind());
            return new Answer(
                    isYes && problems.stream().noneMatch(isOutage),
                    problems.stream().noneMatch(it -> it.kind() == ProblemKind.CALLS_UNKNOWN),
                    data,
                    Stream.of(text, found.lines(), found.gaps())
                            .flatMap(List::stream)
                            .toList());
        }

        /** Creates an answer whose text and JSON output contain the same lines. */
        static Answer of(List<String> lines) {
            return new Answer(true, lines, lines);
        }

        /** Creates a failed result of one line. */
        static Answer no(String line) {
            return new Answer(false, List.of(), List.of(line));
        }

        /** Creates a failed result for an unknown name, with suggestions of similar names. */
        static Answer unknown(String sentence, String name, Collection<String> known) {
            return no(sentence + Sentences.suggestion(name, known));
        }

        /** Returns names as text, such as "a, b, c, d, e and 7 others". */
        static String names(Collection<String> names) {
            String first = String.join(", ", names.stream().limit(MAX_NAMES).toList());
            int others = names.size() - MAX_NAMES;
            return others > 0 ? first + " and " + others + " others" : first;
        }
    }
}
