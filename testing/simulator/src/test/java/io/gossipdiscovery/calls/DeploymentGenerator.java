package io.gossipdiscovery.calls;

import static io.gossipdiscovery.calls.Deployment.SECONDS;

import io.gossipdiscovery.calls.Deployment.Clients;
import io.gossipdiscovery.calls.Deployment.Layout;
import io.gossipdiscovery.calls.Deployment.Retries;
import io.gossipdiscovery.calls.Deployment.Symptom;
import io.gossipdiscovery.calls.Deployment.Trouble;
import io.gossipdiscovery.calls.Deployment.Victims;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/** Draws a {@link Deployment} from a seed. Layout, rules, retries and trouble combine freely. */
final class DeploymentGenerator {
    /** The calls per second of all callers stay below this, so that a run is quick. */
    private static final double MAX_RATE = 100;

    private final Dice dice;

    private DeploymentGenerator(long seed) {
        dice = new Dice(seed);
    }

    static Deployment generate(long seed) {
        DeploymentGenerator generator = new DeploymentGenerator(seed);
        Layout layout = generator.drawLayout();
        Clients clients = generator.drawClients(0.5, generator.drawRetries(), generator.drawRule());
        return new Deployment(seed, layout, clients, generator.drawTrouble(layout));
    }

    /**
     * Draws a deployment whose listed instances answer each call with 502. The standbys are healthy and
     * numerous enough. Nobody retries.
     */
    static Deployment withBrokenListedInstances(long seed) {
        DeploymentGenerator generator = new DeploymentGenerator(seed);
        Dice dice = generator.dice;
        int listed = (int) dice.logUniform(1, 31);
        return new Deployment(
                seed,
                new Layout(listed, 1, listed + dice.whole(0, 4), true),
                generator.drawClients(10, Retries.NONE, Rule.NONE),
                new Trouble(Victims.LISTED, Symptom.ANSWERS_502, 1, SECONDS, SECONDS));
    }

    /**
     * Draws a deployment whose listed instances fail some of their calls. This is the first
     * failover, so nobody has noticed that the standbys answer with 404.
     */
    static Deployment withBrokenStandbys(long seed) {
        DeploymentGenerator generator = new DeploymentGenerator(seed);
        Dice dice = generator.dice;
        int listed = dice.whole(1, 4);
        double seconds = dice.chance(0.5) ? SECONDS : dice.logUniform(2, 60);
        return new Deployment(
                seed,
                new Layout(listed, 1, listed, false),
                generator.drawClients(2, generator.drawRetries(), Rule.NONE),
                new Trouble(Victims.LISTED, Symptom.ANSWERS_502, dice.uniform(0.3, 1), seconds, SECONDS));
    }

    /** Draws a healthy deployment whose callers cancel their calls for a minute. */
    static Deployment withCancelledCalls(long seed) {
        Deployment drawn = generate(seed);
        Trouble trouble = new Trouble(Victims.EVERYBODY, Symptom.CANCELLED, 1, 60, SECONDS);
        return new Deployment(seed, drawn.layout(), drawn.clients(), trouble);
    }

    private Layout drawLayout() {
        int listed = dice.whole(1, 8);
        int zones = dice.chance(0.3) ? Math.min(listed, dice.whole(2, 3)) : 1;
        int standbys = dice.chance(0.65) ? dice.whole(1, 8) : 0;
        return new Layout(listed, zones, standbys, true);
    }

    private Retries drawRetries() {
        return dice.oneOf(List.of(Retries.NONE, Retries.NONE, Retries.TOLD, Retries.UNTOLD));
    }

    private Rule drawRule() {
        return dice.chance(0.4) ? Rule.NONE : dice.oneOf(List.of(Rule.values()));
    }

    private Clients drawClients(double minRate, Retries retries, Rule rule) {
        int callers = (int) dice.logUniform(1, 9);
        double rate = dice.logUniform(minRate, MAX_RATE / callers);
        double work = dice.logUniform(0.01, 0.5);
        double timeout = work * dice.logUniform(20, 100);
        return new Clients(callers, rate, work, timeout, dice.uniform(0.1, 0.8), retries, rule);
    }

    private Trouble drawTrouble(Layout layout) {
        List<Victims> possible = new ArrayList<>(List.of(Victims.values()));
        possible.removeIf(it -> it == Victims.FIRST_ZONE && layout.zones() == 1);
        Victims victims = dice.oneOf(possible);
        Symptom symptom = dice.oneOf(List.copyOf(EnumSet.complementOf(EnumSet.of(Symptom.CANCELLED))));
        boolean isPartial = !symptom.preventsConnections() && dice.chance(victims == Victims.EVERYBODY ? 0.8 : 0.3);
        double share = isPartial ? dice.uniform(0.3, 1) : 1;
        double seconds = dice.chance(0.5) ? SECONDS : dice.logUniform(2, 60);
        boolean flaps = seconds < SECONDS && dice.chance(0.5);
        double period = flaps ? seconds + dice.logUniform(2, 40) : SECONDS;
        return new Trouble(victims, symptom, share, seconds, period);
    }
}
