package io.gossipdiscovery.system;

import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.system.Application.Dependency;
import io.gossipdiscovery.system.Application.Endpoint;
import io.gossipdiscovery.system.Incident.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A generated system of applications that call each other, and what can happen to it. The calls of
 * one request never form a cycle, but those between the applications may.
 */
final class Shop {
    /** The time from the start of a pod until it is ready. */
    static final Duration STARTUP = Duration.ofSeconds(4);

    /** An optional service. Its callers tolerate its failures, which may last for the whole run. */
    static final String OPTIONAL = "reviews";

    /** A healthy service that gets batches of calls, each of which takes ten seconds. */
    static final String REPORTS = "reports";

    private static final List<String> NAMES =
            List.of("web", "mobile", "gateway", "orders", "catalog", "billing", "tax");

    final World world;
    final List<Application> applications = new ArrayList<>();
    final Map<String, Pod> pods = new LinkedHashMap<>();
    final List<Incident> incidents = new ArrayList<>();
    final boolean hasFallback;
    final boolean usesDatabaseFirst;

    /** The share of the requests that fail although nothing is broken. */
    double usualFailures;

    private final List<Runnable> repairs = new ArrayList<>();

    Shop(World world) {
        this.world = world;
        world.hasStartTimes = true;
        hasFallback = world.random.nextBoolean();
        usesDatabaseFirst = world.random.nextBoolean();

        // The fallback is a virtual address, which accepts the checks of a load balancer.
        world.programs.put(Pod.FALLBACK.host(), new Program(Program.instanceOf("any", Pod.FALLBACK.host())));
        NAMES.subList(0, world.random.nextInt(3, NAMES.size() + 1)).forEach(this::add);
        List<Endpoint> endpoints = connect();
        if (world.random.nextInt(3) == 0) {
            addReports(world.pick(endpoints));
        }
        applications.forEach(it -> it.notFound = world.pick(List.of(0.0, 0.0, 0.05, 0.4)));
        double worstRoute = world.pick(List.of(0.0, 0.005, 0.02));
        usualFailures = worstRoute
                / endpoints.stream().mapToInt(Endpoint::requests).max().orElse(1);
        world.tell("the share of the requests that fail anyway is " + usualFailures);
        for (Application it : applications) {
            IntStream.range(0, world.random.nextInt(1, 4)).forEach(any -> new Pod(this, it));
            it.endpoints.forEach(endpoint -> world.tell(endpoint + " calls " + endpoint.calls()));
        }
        for (Endpoint it : endpoints) {
            if (endpoints.stream().flatMap(other -> other.calls().stream()).noneMatch(call -> call.target() == it)) {
                Duration pause = world.between(Duration.ofMillis(100), Duration.ofSeconds(5));
                world.tell(it + " gets a request every " + pause.toMillis() + " ms");
                world.in(STARTUP.multipliedBy(3), () -> sendRequests(it, pause));
            }
        }
        world.tell("fallback: " + hasFallback);
    }

    /** Half of the time, quick calls go to the same service. */
    private void addReports(Endpoint caller) {
        Application reports = new Application(REPORTS, 200);
        applications.add(reports);
        Endpoint slow = reports.addEndpoint();
        if (world.random.nextBoolean()) {
            caller.calls().add(dependency(reports.addEndpoint(), true));
        }
        int size = world.random.nextInt(3, 30);
        Duration pause = world.between(Duration.ofSeconds(15), Duration.ofSeconds(90));
        world.tell("%s asks for %d reports every %d s".formatted(caller.owner(), size, pause.toSeconds()));
        world.in(pause, () -> sendBatches(caller.owner(), slow, size, pause));
    }

    private void sendBatches(Application caller, Endpoint target, int size, Duration pause) {
        caller.ready().stream()
                .limit(1)
                .forEach(pod -> IntStream.range(0, size).forEach(any -> pod.callInBackground(target)));
        world.in(pause, () -> sendBatches(caller, target, size, pause));
    }

    boolean isAlwaysSlow(Endpoint endpoint) {
        return endpoint.owner().name.equals(REPORTS)
                && endpoint == endpoint.owner().endpoints.get(0);
    }

    private Application add(String name) {
        applications.add(new Application(name, world.pick(List.of(20, 200))));
        return applications.get(applications.size() - 1);
    }

    /**
     * Lets each endpoint call later ones. A late endpoint of an early application makes a cycle.
     */
    private List<Endpoint> connect() {
        List<Endpoint> all = new ArrayList<>(
                applications.stream().map(Application::addEndpoint).toList());
        for (Application it : applications) {
            if (world.random.nextInt(3) == 0) {
                all.add(world.random.nextInt(all.indexOf(it.endpoints.get(0)) + 1, all.size() + 1), it.addEndpoint());
            }
        }
        for (int i = 0; i < all.size(); i++) {
            Endpoint from = all.get(i);
            List<Endpoint> later = new ArrayList<>(all.subList(i + 1, all.size()));
            later.removeIf(it -> it.owner() == from.owner());
            for (int count = world.pick(List.of(1, 1, 2)); count > 0 && !later.isEmpty(); count--) {
                Endpoint to = later.remove(world.random.nextInt(Math.min(3, later.size())));
                from.calls().add(dependency(to, world.random.nextInt(6) == 0));
            }
        }
        if (world.random.nextInt(3) == 0) {
            Endpoint optional = add(OPTIONAL).addEndpoint();
            List.of(world.pick(all), world.pick(all)).forEach(it -> it.calls().add(dependency(optional, true)));
        }
        return all;
    }

    private Dependency dependency(Endpoint target, boolean isTolerated) {
        return new Dependency(
                target,
                Duration.ofSeconds(world.pick(List.of(0, 1, 2, 5, 10))),
                world.pick(List.of(0, 0, 0, 0, 6, 10, 20)),
                Duration.ofSeconds(world.pick(List.of(10, 60))),
                isTolerated);
    }

    private void sendRequests(Endpoint endpoint, Duration pause) {
        List<Pod> ready = endpoint.owner().ready();
        int burst = world.random.nextInt(50) == 0 ? 8 : 1;
        for (int i = 0; i < burst && !ready.isEmpty(); i++) {
            world.pick(ready).serve(endpoint, world.random.nextDouble() < endpoint.owner().notFound, failure -> {});
        }
        long millis = (long) (pause.toMillis() * world.random.nextDouble(0.5, 1.5));
        boolean isSurge = incidents.stream().anyMatch(it -> it.kind == Kind.SURGE && it.ended == null);
        world.in(Duration.ofMillis(isSurge ? millis / 5 : millis), () -> sendRequests(endpoint, pause));
    }

    Optional<Application> find(String name) {
        return applications.stream().filter(it -> it.name.equals(name)).findAny();
    }

    /** Returns why a call cannot reach an application. */
    Incident causeIn(Application callee) {
        return incidents.stream()
                .filter(it -> it.broken == callee)
                .reduce((first, last) -> last)
                .orElse(Incident.NONE);
    }

    /** Returns why a call takes too long. The optional service never delays its callers. */
    Incident causeOfDelays() {
        return incidents.stream()
                .filter(it -> !it.broken.name.equals(OPTIONAL))
                .findAny()
                .orElse(Incident.NONE);
    }

    /** Replaces the pods of an application as Kubernetes does, and returns how long that takes. */
    Duration rollOut(Application application) {
        world.tell(application + " is rolled out");
        Duration surge = STARTUP.plusSeconds(2);
        Duration time = Duration.ZERO;
        for (Pod old : application.ready()) {
            world.in(time, () -> new Pod(this, application));
            time = time.plus(surge);
            world.in(time, () -> world.platform.stop(old.process));
        }
        return time;
    }

    /** Breaks some pods of an application, or all of them if the list is empty. */
    Incident start(Kind kind, Application broken, List<Pod> some) {
        Incident incident = new Incident(kind, broken, some, world.now());
        world.tell(incident.toString());
        incidents.add(incident);
        List<Pod> hit = some.isEmpty() ? broken.ready() : some;
        for (Pod it : hit) {
            switch (kind) {
                case KILLED, MACHINES_LOST -> world.platform.kill(it.process, kind == Kind.MACHINES_LOST);
                case STOPPED -> world.platform.stop(it.process);
                case UNHEALTHY -> it.setUnhealthy(true);
                default -> {}
            }
            if (kind == Kind.KILLED) {
                it.resetConnections(incident);
            }
            if (kind.endsPods()) {
                repairs.add(() -> new Pod(this, broken));
            } else if (kind == Kind.UNHEALTHY) {
                repairs.add(() -> it.setUnhealthy(false));
            }
        }
        if (kind == Kind.BLOCKED_CALLER) {
            repairs.add(world.firewall.add(
                    (from, to) -> incident.breaks(Objects.requireNonNull(pods.get(from))), Result.REFUSED));
        } else if (kind == Kind.GOSSIP_BLOCKED) {
            world.cluster
                    .network()
                    .isolate(hit.stream().mapToInt(it -> it.process.index).toArray());
            repairs.add(world.cluster.network()::heal);
        }
        return incident;
    }

    void repair(Incident incident) {
        world.tell("repaired: " + incident);
        incident.ended = world.now();
        repairs.forEach(Runnable::run);
    }
}
