package io.gossipdiscovery.system;

import io.gossipdiscovery.internal.catalog.UnconfirmedInstances;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.ServiceName;
import io.gossipdiscovery.system.Faults.Scope;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One generated run. Its seed decides the topology, the faults and what else happens meanwhile.
 * After the last fault, the system gets time to heal, and then an operator removes an export or a
 * link.
 */
final class SystemRun {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration WARM_UP = Duration.ofSeconds(45);
    private static final Duration LONGEST_SHORT_FAULT = Duration.ofMinutes(12);

    /** In a rollout, an old process stops this long after its successor has started. */
    private static final Duration SURGE = Duration.ofSeconds(8);

    private final World world;
    private final SimSite home;
    private final Faults faults;
    private final Checks checks;

    SystemRun(long seed, Path keys) {
        world = new World(seed, keys);
        home = new SimSite(world, "eu", "eu");
        faults = new Faults(world, home);
        checks = new Checks(world, home, faults);
    }

    /**
     * Runs the system, and throws a {@link SimFailure} if it breaks a rule.
     *
     * @param isLong whether one fault lasts for hours
     */
    void run(boolean isLong) {
        startSites(world.random.nextInt(3));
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
        if (!home.linked.isEmpty() && world.random.nextBoolean()) {
            removeOnPurpose();
        }
    }

    /**
     * Restarts all link nodes of another site while they cannot gossip with the instances of one
     * service, and checks that those instances return afterwards.
     */
    void restartLinkNodesDuringPartition() {
        startSites(1);
        world.cluster.runFor(WARM_UP);
        runFor(SECOND);
        SimSite site = Objects.requireNonNull(world.names.get("us"));
        List<NodeProcess> old = site.linkNodes.stream().map(it -> it.process).toList();
        List<NodeProcess> hidden = site.providers.entrySet().stream()
                .filter(it -> it.getValue().service().equals(SimSite.LEDGER))
                .map(Map.Entry::getKey)
                .toList();
        old.forEach(it -> site.kill(it, false));
        faults.startPartition(hidden, LONGEST_SHORT_FAULT);
        runFor(LONGEST_SHORT_FAULT.dividedBy(2));
        old.forEach(site::startLike);
        runFor(WARM_UP);
        if (!home.callers
                .get(0)
                .select(ServiceName.inSite(SimSite.LEDGER, "us"))
                .entries()
                .isEmpty()) {
            throw world.violation("No instance was lost, so the checks need no exception for this case");
        }
        runFor(LONGEST_SHORT_FAULT);
        checks.checkHealed();
    }

    private void runFor(Duration duration) {
        for (long left = duration.toSeconds(); left >= 0; left--) {
            world.cluster.runFor(SECOND);
            checks.run();
        }
    }

    private void startSites(int links) {
        world.names.put(home.name, home);
        home.linked.addAll(World.CLUSTERS.subList(1, 1 + links));
        List<String> called = new ArrayList<>(List.of(SimSite.ORDERS));
        for (String name : home.linked) {
            world.names.put(name, startOtherSite(name, name));
            called.add(ServiceName.inSite(SimSite.LEDGER, name));
        }
        repeat(1, 3, () -> home.startProvider(SimSite.ORDERS));
        repeat(0, 1, () -> home.startProvider(SimSite.ORDERS, InstanceStatus.OUT_OF_SERVICE));
        if (world.random.nextInt(3) > 0) {
            int programs = world.pick(List.of(1, 2, 5, 10, 20));
            repeat(programs, programs, () -> home.startExternal(SimSite.LEGACY));
            called.add(SimSite.LEGACY);
            if (world.random.nextInt(3) == 0) {
                repeat(1, 2, () -> home.startExternal(SimSite.NOT_PROBED));
                called.add(SimSite.NOT_PROBED);
            }
            repeat(1, 2, home::startAgent);
        }
        if (!home.linked.isEmpty()) {
            repeat(1, 2, () -> home.startLinkNode(true));
        }
        repeat(1, 2, () -> home.startCaller(called));
        world.tell("eu has %s, of which %d are agents, and links to %s"
                .formatted(home.processes, home.agents.size(), home.linked));
    }

    private SimSite startOtherSite(String name, String cluster) {
        SimSite site = new SimSite(world, name, cluster);
        site.linked.add(home.name);
        repeat(1, 2, () -> site.startProvider(SimSite.ORDERS));
        repeat(1, 2, () -> site.startProvider(SimSite.LEDGER));
        repeat(1, 2, () -> site.startLinkNode(true));
        world.tell(cluster + " has " + site.processes + ", of which " + site.linkNodes.size() + " are link nodes");
        return site;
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
            rollOut(world.pick(List.copyOf(world.names.values())));
        } else if (kind == 1 && home.linked.contains("us") && !world.sites.containsKey("us-new")) {
            rebuildSite();
        } else if (kind == 2) {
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

    /** Replaces all processes of a site one after the other, so that no original seed is left. */
    private void rollOut(SimSite site) {
        List<NodeProcess> old = site.alive();
        if (!faults.canReplace(site, old.size()) || !faults.isCalm(Duration.ofMinutes(1), Scope.values())) {
            return;
        }
        world.tell("all processes of " + site.name + " are replaced: " + old);
        site.isRollingOut = true;
        for (NodeProcess process : old) {
            site.startLike(process);
            runFor(SURGE);
            site.stop(process);
            runFor(SURGE);
        }
        site.isRollingOut = false;
    }

    /**
     * Builds a site again, moves its name, and stops the old instances, but not the old link nodes.
     */
    private void rebuildSite() {
        if (!faults.isCalm(Duration.ofMinutes(1), Scope.values())) {
            return;
        }
        SimSite old = Objects.requireNonNull(world.names.get("us"));
        SimSite rebuilt = startOtherSite("us", "us-new");
        runFor(WARM_UP);
        world.tell("DNS now leads to the new link nodes of us");
        world.names.put("us", rebuilt);
        runFor(WARM_UP);
        old.providers.keySet().forEach(old::stop);
        runFor(SURGE);
    }

    /** Adds instances until they are most of the site, and switches their machine off. */
    private void switchOffMachine() {
        int count = home.alive().size() + 2;
        if (!faults.canReplace(home, count) || !faults.isCalm(Duration.ofMinutes(1), Scope.values())) {
            return;
        }
        List<NodeProcess> added = Stream.generate(() -> home.startProvider(SimSite.ORDERS))
                .limit(count)
                .toList();
        runFor(WARM_UP);
        world.tell("the machine of " + added + " is switched off");
        added.forEach(it -> home.kill(it, true));
        checks.disturbedAt = world.now();
        // A node that loses most of its peers waits for a while before it declares them dead.
        runFor(Checks.ALL_CLEAR.plus(UnconfirmedInstances.EXPIRY));
        checks.checkForgotten(added.stream().map(home.providers::get).toList());
    }

    /**
     * Ends one instance. If it has a node, another one takes its place, and sometimes a stranger
     * takes its address.
     */
    private void endAnInstance() {
        SimSite site = world.random.nextBoolean() ? home : world.pick(List.copyOf(world.names.values()));
        int way = world.random.nextInt(3);
        List<Program> external = site.running(SimSite.LEGACY);
        if (external.size() > 1 && world.random.nextBoolean()) {
            Program ended = world.pick(external);
            ended.end(world.now(), way == 1);
            world.tell(ended + (way == 1 ? " crashes" : " is killed"));
            checks.disturbedAt = world.now();
            return;
        }
        List<NodeProcess> providers =
                site.providers.keySet().stream().filter(NodeProcess::isServing).toList();
        if (!faults.canReplace(site, 1) || providers.isEmpty()) {
            return;
        }
        NodeProcess process = world.pick(providers);
        Program ended = Objects.requireNonNull(site.providers.get(process));
        if (way == 0) {
            site.stop(process);
        } else {
            site.kill(process, way == 1);
        }
        site.startLike(process);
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
     * A fault of hours. Half of them split a site whose seeds are gone, with deaths on both sides.
     */
    private void runLongFault() {
        Duration duration = world.between(Duration.ofHours(1), Duration.ofDays(1));
        if (world.random.nextBoolean()) {
            faults.startAny(duration);
            runFor(duration);
            return;
        }
        rollOut(home);
        home.startCaller(List.of());
        home.startCaller(List.of());
        runFor(WARM_UP);
        List<NodeProcess> all = home.alive();
        List<NodeProcess> bystanders = all.subList(all.size() - 2, all.size());
        List<NodeProcess> side = new ArrayList<>(world.some(all.subList(1, all.size() - 2)));
        side.add(bystanders.get(0));
        faults.startPartition(side, duration);
        runFor(duration.minusMinutes(10));
        world.tell(bystanders + " are killed");
        bystanders.forEach(it -> home.kill(it, false));
        runFor(Duration.ofMinutes(10));
    }

    /**
     * Removes an export, or one of two links, by restarting link nodes. That must end the calls.
     */
    private void removeOnPurpose() {
        SimSite site = home;
        if (home.linked.size() > 1 && world.random.nextBoolean()) {
            world.tell("the link to " + home.linked.remove(1) + " is removed");
        } else {
            site = Objects.requireNonNull(world.names.get(home.linked.get(0)));
            site.exports.remove(SimSite.LEDGER);
            world.tell(site.name + " no longer exports ledger");
        }
        checks.expectRemovals();
        for (SimLinkNode old : List.copyOf(site.linkNodes)) {
            if (old.process.isServing()) {
                site.startLinkNode(true);
                runFor(SURGE);
                site.stop(old.process);
            }
        }
        runFor(site == home ? UnconfirmedInstances.LINK_TAKEOVER_TIMEOUT.plus(SURGE) : WARM_UP);
        checks.checkHealed();
    }
}
