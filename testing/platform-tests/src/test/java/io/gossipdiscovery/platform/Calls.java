package io.gossipdiscovery.platform;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.platform.shop.Call;
import io.gossipdiscovery.platform.shop.Route;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Calls that have ended. Each filter returns a part of them. */
record Calls(List<Call> list) {
    Calls on(Route route) {
        return filter(call -> call.route() == route);
    }

    Calls by(String method) {
        return filter(call -> call.method().equals(method));
    }

    Calls from(int round) {
        return filter(call -> call.round() >= round);
    }

    Calls before(int round) {
        return filter(call -> call.round() < round);
    }

    Calls failed() {
        return filter(Call::failed);
    }

    Calls slowerThan(long millis) {
        return filter(call -> call.millis() > millis);
    }

    Calls answered() {
        return filter(call -> !call.failed());
    }

    Calls answeredBy(Collection<String> instances) {
        return answered().filter(call -> instances.contains(call.outcome()));
    }

    int count() {
        return list.size();
    }

    /** Returns the host names of the instances that have answered. */
    Set<String> instances() {
        return answered().list.stream().map(Call::outcome).collect(toSet());
    }

    /** Checks that calls failed, if at all, only around one moment, such as that of a crash. */
    void assertFailuresSpanAtMostOneSecond() {
        int first = failed().list.stream().mapToInt(Call::round).min().orElse(0);
        assertThat(failed().from(first + Call.ROUNDS_PER_SECOND).list)
                .as("later failures")
                .isEmpty();
    }

    /** Prints how many calls of each route belong to a part, such as the failed ones. */
    void print(String title, UnaryOperator<Calls> part) {
        String figures = Stream.of(Route.values())
                .map(route -> "%s %d of %d"
                        .formatted(
                                name(route),
                                part.apply(on(route)).count(),
                                on(route).count()))
                .collect(joining(", "));
        System.out.println("    " + title + ": " + figures);
    }

    private static String name(Route route) {
        String name = route.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return route == Route.GOSSIP ? name : "control with " + name;
    }

    private Calls filter(Predicate<Call> condition) {
        return new Calls(list.stream().filter(condition).toList());
    }
}
