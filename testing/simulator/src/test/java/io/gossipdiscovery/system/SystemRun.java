package io.gossipdiscovery.system;

import io.gossipdiscovery.internal.catalog.UnconfirmedInstances;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.system.Faults.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One generated run. Its seed decides the topology, the faults and what else happens meanwhile.
 * After the last fault, the system gets time to heal.
 */
final class SystemRun {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration WARM_UP = Duration.ofSeconds(45);
    private static final Duration LONGEST_SHORT_FAULT = Duration.ofMinutes(12);

    /** In a rollout, an old process stops this long after its successor has started. */
    private static final Duration SURGE = Duration.ofSeconds(8);

    private final World world;
    private final Platform platform;
    private final Faults faults;
    private final Checks checks;

    SystemRun(long seed) {
        world = new World(seed);
        platform = world.platform;
        faults = new Faults(world);
        checks = new Checks(world, faults);
    }

    /**
     * Runs the system, and throws a {@link SimFailure} if it breaks a rule.
     *
     * @param isLong whether one fault lasts for hours
     */
    void run(boolean isLong) {
        startProcesses();
        world.cluster.runFor(WARM_UP);
        checks.checkHealed();
        runFor(SECOND);
        if (isLong) {
            runLongFault();
        }
        for (int episodes = world.random.nextInt(1, 3); episodes > 0; episodes--) {
            runEpisode();
        }
        runFor(Checks.ALL_CLEAR.plus(WARM_UP));
        if (checks.hasSeveralSilentCandidates()) {
            runFor(UnconfirmedInstances.EXPIRY.minus(Checks.ALL_CLEAR));
        }
        checks.checkHealed();
        checks.checkHarmlessChecks();
    }

    private void runFor(Duration duration) {
        for (long left = duration.toSeconds(); left >= 0; left--) {
            world.cluster.runFor(SECOND);
            checks.run();
        }
    }

    private void startProcesses() {
        List<String> called = new ArrayList<>(List.of(Platform.ORDERS));
        repeat(1, 3, () -> platform.startProvider(Platform.ORDERS));
        repeat(0, 1, () -> platform.startProvider(Platform.ORDERS, it -> it.withStatus(InstanceStatus.OUT_OF_SERVICE)));
        if (world.random.nextInt(3) > 0) {
            int programs = world.pick(List.of(1, 2, 5, 10, 20));
            repeat(programs, programs, () -> platform.startWithoutNode(Platform.LEGACY));
            called.add(Platform.LEGACY);
            if (world.random.nextInt(3) == 0) {
                repeat(1, 2, () -> platform.startWithoutNode(Platform.NOT_PROBED));
                called.add(Platform.NOT_PROBED);
            }
            platform.startAgent();
        }
        repeat(1, 2, () -> platform.startCaller(called));
        world.tell("the nodes are %s, and the agents are %s".formatted(platform.processes, platform.agents));
    }

    private void repeat(int least, int most, Runnable action) {
        for (int left = world.random.nextInt(least, most + 1); left > 0; left--) {
            action.run();
        }
    }

    /** Runs up to three faults that overlap, while instances end and are replaced. */
    private void runEpisode() {
        int kind = world.random.nextInt(10);
        if (kind == 0) {
            rollOut();
        } else if (kind == 1) {
            switchOffMachine();
        }
        Duration end = world.now();
        for (int count = world.random.nextInt(4); count > 0; count--) {
            Duration duration =
                    world.between(world.random.nextBoolean() ? SECOND : Duration.ofMinutes(2), LONGEST_SHORT_FAULT);
            faults.startAny(duration);
            end = Collections.max(List.of(end, world.now().plus(duration)));
            runFor(world.between(SECOND, Duration.ofMinutes(1)));
        }
        for (int count = world.random.nextInt(3); count > 0; count--) {
            endAnInstance();
            runFor(world.between(SECOND, Duration.ofMinutes(1)));
        }
        runFor(end.minus(world.now()));
        runFor(world.between(SECOND, Duration.ofMinutes(2)));
    }

    /** Replaces all processes one after the other, so that no original seed is left. */
    private void rollOut() {
        List<NodeProcess> old = platform.alive();
        if (!faults.canReplace(old.size()) || !faults.isCalm(Duration.ofMinutes(1), Scope.values())) {
            return;
        }
        world.tell("all processes are replaced: " + old);
        platform.isRollingOut = true;
        for (NodeProcess process : old) {
            platform.startLike(process);
            runFor(SURGE);
            platform.stop(process);
            runFor(SURGE);
        }
        platform.isRollingOut = false;
    }

    /** Adds instances until they are most of the cluster, and switches their machine off. */
    private void switchOffMachine() {
        int count = platform.alive().size() + 2;
        if (!faults.canReplace(count) || !faults.isCalm(Duration.ofMinutes(1), Scope.values())) {
            return;
        }
        List<NodeProcess> added = Stream.generate(() -> platform.startProvider(Platform.ORDERS))
                .limit(count)
                .toList();
        runFor(WARM_UP);
        world.tell("the machine of " + added + " is switched off");
        added.forEach(it -> platform.kill(it, true));
        checks.disturbedAt = world.now();
        // A node that loses most of its peers waits for a while before it declares them dead.
        runFor(Checks.ALL_CLEAR.plus(UnconfirmedInstances.EXPIRY));
        checks.checkForgotten(added.stream().map(platform.providers::get).toList());
    }

    /**
     * Ends one instance. If it has a node, another one takes its place, and sometimes a stranger
     * takes its address.
     */
    private void endAnInstance() {
        int way = world.random.nextInt(3);
        List<Program> legacy = platform.running(Platform.LEGACY);
        if (legacy.size() > 1 && world.random.nextBoolean()) {
            Program ended = world.pick(legacy);
            ended.end(world.now(), way == 1);
            world.tell(ended + (way == 1 ? " crashes" : " is killed"));
            checks.disturbedAt = world.now();
            return;
        }
        List<NodeProcess> providers = platform.providers.keySet().stream()
                .filter(NodeProcess::isServing)
                .toList();
        if (!faults.canReplace(1) || providers.isEmpty()) {
            return;
        }
        NodeProcess process = world.pick(providers);
        Program ended = Objects.requireNonNull(platform.providers.get(process));
        if (way == 0) {
            platform.stop(process);
        } else {
            platform.kill(process, way == 1);
        }
        platform.startLike(process);
        world.tell(ended + List.of(" stops", " crashes", " is killed").get(way));
        checks.disturbedAt = world.now();
        if (way == 2 && world.random.nextBoolean()) {
            world.in(world.between(SECOND, Duration.ofMinutes(2)), () -> reuseAddress(ended));
        }
    }

    private void reuseAddress(Program ended) {
        world.tell("another program takes the address of " + ended);
        ended.reusedAt = world.now();
        ended.port = Result.ACCEPTED;
    }

    /**
     * A fault of hours. Half of them split a cluster whose seeds are gone, with deaths on both sides.
     */
    private void runLongFault() {
        Duration duration = world.between(Duration.ofHours(1), Duration.ofDays(1));
        if (world.random.nextBoolean()) {
            faults.startAny(duration);
            runFor(duration);
            return;
        }
        rollOut();
        platform.startCaller(List.of());
        platform.startCaller(List.of());
        runFor(WARM_UP);
        List<NodeProcess> all = platform.alive();
        List<NodeProcess> bystanders = all.subList(all.size() - 2, all.size());
        List<NodeProcess> side = new ArrayList<>(world.some(all.subList(1, all.size() - 2)));
        side.add(bystanders.get(0));
        faults.startPartition(side, duration);
        runFor(duration.minusMinutes(10));
        world.tell(bystanders + " are killed");
        bystanders.forEach(it -> platform.kill(it, false));
        runFor(Duration.ofMinutes(10));
    }
}
