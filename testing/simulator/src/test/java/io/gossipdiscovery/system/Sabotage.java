package io.gossipdiscovery.system;

import io.gossipdiscovery.diagnostics.Problem;
import java.util.List;
import java.util.stream.Stream;

/** A defect that is added to the diagnosis, to show that the check finds it. */
enum Sabotage {
    NONE,
    NEVER_NAMES_A_CALLER,
    NAMES_THE_NEXT_SERVICE_UP,
    ALSO_LISTS_ALL_CALLERS,
    IGNORES_MILD_FAULTS,
    INFLATES_COUNTS,
    IS_TWO_MINUTES_LATE;

    List<Problem> apply(List<Problem> problems) {
        return problems.stream()
                .filter(it -> this != IGNORES_MILD_FAULTS || it.affectsCalls())
                .map(it -> it.kind().isAboutCalls() ? apply(it) : it)
                .flatMap(it -> this == ALSO_LISTS_ALL_CALLERS
                        ? Stream.concat(Stream.of(it), it.affected().stream().map(caller -> withSubject(it, caller)))
                        : Stream.of(it))
                .toList();
    }

    private Problem apply(Problem it) {
        return switch (this) {
            case NEVER_NAMES_A_CALLER -> withSubject(it, it.services().get(0));
            case NAMES_THE_NEXT_SERVICE_UP ->
                it.affected().size() > 0 ? withSubject(it, it.affected().get(0)) : it;
            case INFLATES_COUNTS ->
                it.withDetail(it.detail().replaceFirst("That is (\\S+) of ([\\d,]*\\d)", "That is $10 of $20"));
            case IS_TWO_MINUTES_LATE ->
                it.about(it.services(), it.since() == null ? null : it.since().plusSeconds(120));
            default -> it;
        };
    }

    private static Problem withSubject(Problem it, String subject) {
        return new Problem(
                it.kind(),
                subject,
                it.severity(),
                it.summary(),
                it.detail(),
                it.since(),
                it.before(),
                it.services(),
                it.affected(),
                subject,
                it.ended());
    }
}
