package io.gossipdiscovery.system;

import io.gossipdiscovery.calls.internal.LocalCalls;
import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.calls.internal.balancer.CallWindow;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.report.history.History;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import io.gossipdiscovery.system.Application.Dependency;
import io.gossipdiscovery.system.Application.Endpoint;
import io.gossipdiscovery.system.Incident.Kind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One process of an {@link Application}. It serves requests, and calls through real balancers. */
final class Pod {
    /** The address of the platform's own name for any service. */
    static final Target FALLBACK = new Target("fallback", 80);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POOL_TIMEOUT = Duration.ofSeconds(30);

    final Application application;
    final NodeProcess process;
    final Program program;
    final History history;
    final Duration startedAt;

    /** The truth about the calls that this pod has made, by service, in the order of their ends. */
    final Map<String, List<Attempt>> attempts = new TreeMap<>();

    /** The truth about the requests that it has answered. */
    final List<Attempt> served = new ArrayList<>();

    /** When each request has arrived that it has not answered yet. */
    final List<Duration> serving = new ArrayList<>();

    final LocalCalls calls;

    boolean isUnhealthy;

    private final Shop shop;
    private final World world;
    private final Map<Application, Client> clients = new HashMap<>();
    private final Map<Dependency, CircuitBreaker> breakers = new IdentityHashMap<>();
    private final Deque<Runnable> queue = new ArrayDeque<>();
    private final Set<Request> open = new LinkedHashSet<>();
    private int busyThreads;

    /**
     * A call as the application has seen it.
     *
     * @param failure what has made it fail, or null if it has succeeded
     * @param isRejected whether a circuit breaker has kept it from the load balancer
     */
    record Attempt(
            Duration start, Duration end, @Nullable Incident failure, boolean isRejected, boolean isClientError) {

        boolean isError() {
            return failure != null && !isClientError;
        }

        Duration duration() {
            return end.minus(start);
        }
    }

    /** Gets the cause of a failure, or null after a success. */
    interface Reply {
        void accept(@Nullable Incident failure);
    }

    /** Passes on only the first reply. */
    private static final class Request implements Reply {
        private final Reply reply;
        private boolean hasEnded;

        Request(Reply reply) {
            this.reply = reply;
        }

        @Override
        public void accept(@Nullable Incident failure) {
            if (!hasEnded) {
                hasEnded = true;
                reply.accept(failure);
            }
        }
    }

    Pod(Shop shop, Application application) {
        this.shop = shop;
        this.application = application;
        world = shop.world;
        process = world.platform.startProvider(application.name, it -> it.withStatus(InstanceStatus.STARTING));
        program = Objects.requireNonNull(world.platform.providers.get(process));
        history = process.keepHistory();
        calls = new LocalCalls(process.callers());
        startedAt = world.now();
        application.pods.add(this);
        shop.pods.put(process.host, this);
        process.schedule(Shop.STARTUP.toMillis(), () -> setUnhealthy(isUnhealthy));
    }

    void setUnhealthy(boolean isUnhealthy) {
        this.isUnhealthy = isUnhealthy;
        if (process.isServing() && !program.isStopping) {
            InstanceStatus status = isUnhealthy ? InstanceStatus.DOWN : InstanceStatus.UP;
            world.cluster.setInstances(process.index, List.of(program.instance.withStatus(status)));
        }
    }

    boolean isReady() {
        return program.isRunning()
                && !program.isStopping
                && !isUnhealthy
                && world.since(startedAt).compareTo(Shop.STARTUP) > 0;
    }

    /** Returns the calls to a service that are still waiting, as if they ended now. */
    List<Attempt> running(String service) {
        return shop.find(service).map(clients::get).stream()
                .flatMap(it -> it.running.stream())
                .map(it -> new Attempt(it, world.now(), null, false, false))
                .toList();
    }

    /** Makes a call outside any request, as a scheduled job does. */
    void callInBackground(Endpoint target) {
        clients.computeIfAbsent(target.owner(), Client::new)
                .call(new Dependency(target, Duration.ZERO, 0, Duration.ZERO, true), List.of(), failure -> {});
    }

    /** Breaks the connections of the running requests, as the end of the process does. */
    void resetConnections(Incident cause) {
        List.copyOf(open).forEach(it -> it.accept(cause));
    }

    int statusOf(@Nullable Incident failure, boolean isNotFound) {
        if (failure == null) {
            return isNotFound ? 404 : 200;
        }
        return failure.broken == application ? failure.kind.status() : 500;
    }

    /** Counts a request as the starter does. */
    private Reply counted(boolean isNotFound, Reply reply) {
        Duration start = world.now();
        CallWindow window = calls.served().window();
        CallWindow.Period second = window.startTiming(start.toNanos());
        serving.add(start);
        return failure -> {
            int status = statusOf(failure, isNotFound);
            window.stopTiming(second, world.since(start).toNanos());
            window.addServed(status, world.now().toNanos());
            serving.remove(start);
            served.add(new Attempt(start, world.now(), failure, false, status / 100 == 4));
            reply.accept(failure);
        };
    }

    void serve(Endpoint endpoint, boolean isNotFound, Reply reply) {
        Request request = new Request(counted(isNotFound, reply));
        open.add(request);
        Reply done = failure -> {
            open.remove(request);
            request.accept(failure);
            busyThreads--;
            if (!queue.isEmpty()) {
                queue.remove().run();
            }
        };
        Runnable work = () -> {
            busyThreads++;
            if (shop.usesDatabaseFirst) {
                useDatabase(endpoint, failure -> continueIf(failure, done, () -> callAll(endpoint, 0, done)));
            } else {
                callAll(endpoint, 0, failure -> continueIf(failure, done, () -> useDatabase(endpoint, done)));
            }
        };
        if (busyThreads < application.threads) {
            work.run();
        } else if (queue.size() < application.threads) {
            queue.add(work);
        } else {
            open.remove(request);
            world.in(World.ROUND_TRIP, () -> request.accept(shop.causeOfDelays()));
        }
    }

    private static void continueIf(@Nullable Incident failure, Reply done, Runnable next) {
        if (failure == null) {
            next.run();
        } else {
            done.accept(failure);
        }
    }

    private void useDatabase(Endpoint endpoint, Reply done) {
        Duration usual = Duration.ofMillis(world.random.nextInt(5, 40) + (shop.isAlwaysSlow(endpoint) ? 10_000 : 0));
        for (Incident it : shop.incidents) {
            if (!it.breaks(this)) {
                continue;
            }
            if (it.kind == Kind.ERRORS
                    || it.kind == Kind.UNAUTHORIZED
                    || it.kind == Kind.RATE_LIMIT && world.random.nextInt(100) < 27
                    || it.kind == Kind.SURGE && world.random.nextInt(100) < 73
                    || it.kind == Kind.RECURRING && world.since(it.began).toSeconds() % 10 < 2
                    || it.kind == Kind.SOME_ERRORS && world.random.nextInt(5) == 0
                    || it.kind == Kind.MOSTLY_ERRORS && world.random.nextInt(4) > 0
                    || it.kind == Kind.BROKEN_ENDPOINT && endpoint == application.endpoints.get(0)) {
                in(usual, () -> done.accept(it));
                return;
            }
            if (it.kind == Kind.HANGS) {
                waitForLock(it, world.now().plus(POOL_TIMEOUT), done);
                return;
            }
            if (it.kind == Kind.SLOW) {
                usual = Duration.ofMillis(world.random.nextInt(3_000, 8_000));
            } else if (it.kind == Kind.SLOW_QUERY) {
                usual = usual.plusMillis(400);
            } else if (it.kind == Kind.SLOWER) {
                usual = Duration.ofMillis(world.random.nextInt(1_100, 2_000));
            }
        }
        boolean fails = world.random.nextDouble() < shop.usualFailures;
        in(usual, () -> done.accept(fails ? Incident.NONE : null));
    }

    private void waitForLock(Incident lock, Duration deadline, Reply done) {
        if (lock.ended != null || world.now().compareTo(deadline) >= 0) {
            done.accept(lock.ended != null ? null : lock);
        } else {
            in(Duration.ofSeconds(1), () -> waitForLock(lock, deadline, done));
        }
    }

    /** Runs a task later, unless the process is killed. A stopping one finishes its requests. */
    private void in(Duration delay, Runnable task) {
        world.in(delay, () -> {
            if (program.isRunning() || program.isStopping) {
                task.run();
            }
        });
    }

    private void callAll(Endpoint endpoint, int index, Reply done) {
        if (index == endpoint.calls().size()) {
            done.accept(null);
            return;
        }
        Dependency dependency = endpoint.calls().get(index);
        CircuitBreaker breaker = breakers.computeIfAbsent(dependency, CircuitBreaker::new);
        Reply next = failure ->
                continueIf(dependency.isTolerated() ? null : failure, done, () -> callAll(endpoint, index + 1, done));
        Client client = clients.computeIfAbsent(dependency.target().owner(), Client::new);
        if (breaker.allows(world.now())) {
            client.call(dependency, List.of(), failure -> {
                breaker.ended(failure, world.now());
                next.accept(failure);
            });
        } else {
            client.log.add(new Attempt(world.now(), world.now(), breaker.cause, true, false));
            in(World.ROUND_TRIP, () -> next.accept(breaker.cause));
        }
    }

    /** Calls one service with our load balancer. The application retries once after a failed connection. */
    private final class Client {
        final List<Attempt> log = new ArrayList<>();
        final List<Duration> running = new ArrayList<>();
        private final Application callee;
        private final PriorityBalancer<Target> balancer;
        private @Nullable Selection selection;
        private boolean usesFallback;

        Client(Application callee) {
            this.callee = callee;
            attempts.put(callee.name, log);
            balancer = new PriorityBalancer<>(
                    callee.name,
                    it -> it,
                    world.random.split()::nextDouble,
                    new Rules(true, true, true, Rules.DEFAULT.ejectionTime()));
            process.callers().add(new NamedBalancer(balancer, () -> usesFallback).attach());
        }

        void call(Dependency dependency, List<Target> tried, Reply reply) {
            Duration start = world.now();
            Target target = pick(tried).orElse(null);
            if (target == null) {
                balancer.engine().foundNoInstance(start.toNanos());
                balancer.countNoInstance(start.toNanos());
                log.add(new Attempt(start, start, shop.causeIn(callee), false, false));
                in(World.ROUND_TRIP, () -> reply.accept(shop.causeIn(callee)));
                return;
            }
            Call<Target> call = balancer.start(target, start.toNanos());
            running.add(start);
            Incident own = shop.incidents.stream()
                    .filter(it -> it.kind.isOfCaller() && it.breaks(Pod.this))
                    .findAny()
                    .orElse(null);
            Pod server = target.equals(FALLBACK) ? anyReady() : shop.pods.get(target.host());
            Result port = server == null ? Result.REFUSED : world.connect(process.host, server.process.host);
            if (server == null || port != Result.ACCEPTED) {
                Incident cause = own != null ? own : shop.causeIn(callee);
                in(port == Result.NO_REPLY ? CONNECT_TIMEOUT : World.ROUND_TRIP, () -> {
                    call.end(SimCaller.failureOf(port).orElseThrow(), process.nanoTime());
                    usesFallback = false;
                    running.remove(start);
                    log.add(new Attempt(start, world.now(), cause, false, false));

                    if (tried.isEmpty()) {
                        call(dependency, List.of(target), reply);
                    } else {
                        reply.accept(cause);
                    }
                });
                return;
            }
            boolean isNotFound = world.random.nextDouble() < callee.notFound;
            Request request = new Request(failure -> {
                boolean isTimeout =
                        !dependency.timeout().isZero() && world.since(start).compareTo(dependency.timeout()) >= 0;
                Outcome outcome =
                        isTimeout ? Outcome.TIMEOUT : Outcome.ofHttpStatus(server.statusOf(failure, isNotFound));
                call.end(outcome, process.nanoTime());
                usesFallback = !isTimeout && target.equals(FALLBACK);
                running.remove(start);
                log.add(new Attempt(
                        start,
                        world.now(),
                        failure,
                        false,
                        outcome == Outcome.CLIENT_ERROR || outcome == Outcome.THROTTLED));
                reply.accept(failure);
            });
            if (!dependency.timeout().isZero()) {
                in(dependency.timeout(), () -> request.accept(shop.causeOfDelays()));
            }
            if (own != null) {
                in(World.ROUND_TRIP, () -> request.accept(own));
            } else {
                server.serve(
                        dependency.target(),
                        isNotFound,
                        failure -> in(World.ROUND_TRIP, () -> request.accept(failure)));
            }
        }

        private @Nullable Pod anyReady() {
            List<Pod> ready = callee.ready();
            return ready.isEmpty() ? null : world.pick(ready);
        }

        private Optional<Target> pick(List<Target> tried) {
            Selection latest = process.catalog().select(callee.name);
            if (latest != selection) {
                selection = latest;
                List<Candidate<Target>> all = new ArrayList<>(latest.candidates(Target::of));
                if (shop.hasFallback) {
                    all.add(Candidate.of(FALLBACK, Priority.LAST_RESORT)
                            .withPriority(Priority.LAST_RESORT, Integer.MAX_VALUE));
                }
                balancer.update(all, process.nanoTime());
            }
            return balancer.pick(tried, process.nanoTime());
        }
    }

    @Override
    public String toString() {
        return program.instance.name();
    }
}
