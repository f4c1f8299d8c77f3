package io.gossipdiscovery.system;

import io.gossipdiscovery.calls.Dice;
import io.gossipdiscovery.calls.Workers;
import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.system.BusyService.Fault;
import io.gossipdiscovery.system.BusyService.Outage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sends the traffic of a {@link BusyService} through a simulated cluster. Each policy gets the same requests at the
 * same times, and none retries. All times are in seconds from the first call.
 */
final class BusyServiceRun {

    /** How long the traffic continues after the fault, so that an overload which outlasts the fault shows. */
    private static final double AFTERMATH = 15;

    /** TCP repeats a lost packet after this time, which doubles with each further loss. */
    private static final double RETRANSMISSION = 0.2;

    private static final double STEP = 0.1;

    enum Policy {
        /** Round robin over a list that does not change, as with Eureka within its lease. */
        CONTROL,
        /** Round robin over what the discovery client lists. */
        STARTER,
        /** The load balancer of the calls module. */
        BALANCER
    }

    /**
     * The result of a run.
     *
     * @param recovery how long after the end of the fault some caller still left out some instance
     */
    record Losses(int calls, int failed, double recovery) {}

    private final BusyService service;
    private final Policy policy;
    private final World world;
    private final Map<String, Server> servers = new LinkedHashMap<>();
    private final List<Client> clients = new ArrayList<>();
    private final Duration start;
    private int calls;
    private int failed;

    private BusyServiceRun(BusyService service, Policy policy) {
        this.service = service;
        this.policy = policy;
        world = new World(service.seed());
        for (int i = 0; i < service.instances(); i++) {
            Server server = new Server(world.platform.startProvider(Platform.ORDERS), service.outagesOf(i));
            servers.put(server.process.host, server);
        }
        for (int i = 0; i < service.bystanders(); i++) {
            world.platform.startProvider("ledger");
        }
        Dice dice = new Dice(-service.seed());
        for (int i = 0; i < service.callers(); i++) {
            clients.add(new Client(world.platform.startProvider("shop"), dice.split()));
        }
        world.cluster.runFor(Duration.ofSeconds(20));
        start = world.now();
    }

    static Losses of(BusyService service, Policy policy) {
        return new BusyServiceRun(service, policy).run();
    }

    private Losses run() {
        for (Server server : servers.values()) {
            for (Outage it : server.outages) {
                at(it.from(), () -> server.setFaulty(true));
                at(it.until(), () -> server.setFaulty(false));
            }
        }
        clients.forEach(Client::callSoon);
        world.cluster.runFor(duration(service.end()));
        double recovery = 0;
        while (now() < service.end() + AFTERMATH + service.timeout() + STEP) {
            world.cluster.runFor(duration(STEP));
            if (clients.stream().anyMatch(it -> it.selection().instances().size() < servers.size())) {
                recovery = now() - service.end();
            }
        }
        return new Losses(calls, failed, recovery);
    }

    private double now() {
        return world.since(start).toNanos() / 1e9;
    }

    private void at(double time, Runnable task) {
        world.in(duration(time - now()), task);
    }

    private static Duration duration(double seconds) {
        return Duration.ofNanos((long) (seconds * 1e9));
    }

    /** The machine of one instance. */
    private final class Server {
        final List<Outage> outages;
        NodeProcess process;
        Workers workers = new Workers(service.workers());
        boolean isFaulty;

        Server(NodeProcess process, List<Outage> outages) {
            this.process = process;
            this.outages = outages;
            world.firewall.add((from, to) -> to.equals(process.host) && isCutOff(), Result.NO_REPLY);
            world.firewall.add((from, to) -> to.equals(process.host) && has(Fault.WRONG_PORT), Result.REFUSED);
        }

        boolean has(Fault fault) {
            return isFaulty && service.fault() == fault;
        }

        boolean isCutOff() {
            return has(Fault.SHORT_PARTITIONS) || has(Fault.CUT_LINK);
        }

        Program program() {
            return world.program(process.host);
        }

        void setFaulty(boolean isFaulty) {
            this.isFaulty = isFaulty;
            switch (service.fault()) {
                case SINGLE_PAUSE, RECURRING_PAUSES -> pauseOrResume();
                case CRASH_LOOP -> killOrRestart();
                case PACKET_LOSS -> setLoss(isFaulty ? service.loss() : 0);
                case DEADLOCK, EXPIRED_CERTIFICATE, WRONG_PORT, CUT_LINK, NONE -> {} // gossip notices nothing
                case SHORT_PARTITIONS, BLOCKED_GOSSIP -> {
                    world.cluster.network().heal();
                    servers.values().stream()
                            .filter(it -> it.isFaulty)
                            .forEach(it -> world.cluster.network().isolate(it.process.index));
                }
            }
        }

        private void pauseOrResume() {
            program().port = isFaulty ? Result.STALLED : Result.ACCEPTED;
            if (isFaulty) {
                world.cluster.pause(process.index);
            } else {
                process.resume();
            }
        }

        private void killOrRestart() {
            if (isFaulty) {
                world.platform.kill(process, false);
            } else {
                process = world.platform.restart(process);
                workers = new Workers(service.workers());
            }
        }

        private void setLoss(double loss) {
            LinkQuality quality = LinkQuality.calm().withLoss(loss);
            for (NodeProcess other : world.platform.processes) {
                world.cluster.network().setQuality(process.index, other.index, quality);
                world.cluster.network().setQuality(other.index, process.index, quality);
            }
        }

        /** Queues a request, and returns when its work is done. */
        double enqueue(double work) {
            double begin = workers.nextStart(now());
            double end = begin + work;
            if (service.fault() == Fault.SINGLE_PAUSE || service.fault() == Fault.RECURRING_PAUSES) {
                for (Outage pause : outages) {
                    if (pause.from() < end && pause.until() > begin) {
                        end += pause.until() - Math.max(begin, pause.from());
                    }
                }
            }
            workers.occupyUntil(end);
            return end;
        }

        /** Runs a task when a packet has passed the link of this machine. */
        void transmit(Dice dice, double retransmission, Runnable task) {
            if (isCutOff() || has(Fault.PACKET_LOSS) && dice.chance(service.loss())) {
                at(now() + retransmission, () -> transmit(dice, 2 * retransmission, task));
            } else {
                task.run();
            }
        }
    }

    /** A calling application, which reports its calls to its node as the starter does. */
    private final class Client {
        private final NodeProcess process;
        private final Dice dice;
        private final Router router = Router.create().forListing();

        private final PriorityBalancer<Target> balancer;
        private final RoundRobinCaller roundRobin;
        private @Nullable Selection balanced;
        private int position;

        Client(NodeProcess process, Dice dice) {
            this.process = process;
            this.dice = dice;
            balancer = new PriorityBalancer<>(
                    Platform.ORDERS,
                    it -> it,
                    dice.split()::fraction,
                    new Rules(true, true, true, Rules.DEFAULT.ejectionTime()));
            roundRobin = new RoundRobinCaller(process, Platform.ORDERS);
            process.answers.add(policy == Policy.BALANCER ? new NamedBalancer(balancer).attach() : roundRobin.balancer);
        }

        Selection selection() {
            return router.select(process.catalog(), Platform.ORDERS);
        }

        void callSoon() {
            double time = now() + dice.gap(service.rate() / service.callers());
            if (time < service.end() + AFTERMATH) {
                at(time, () -> {
                    call(dice.split());
                    callSoon();
                });
            }
        }

        private void call(Dice own) {
            calls++;
            Target target = choose();
            if (target == null) {
                failed++;
            } else {

                new Request(target, own).send();
            }
        }

        private @Nullable Target choose() {
            if (policy == Policy.CONTROL) {
                return new Target(List.copyOf(servers.keySet()).get(position++ % servers.size()), Program.PORT);
            }
            if (policy == Policy.STARTER) {
                return roundRobin.choose().map(it -> Target.of(it.instance)).orElse(null);
            }
            Selection latest = selection();
            if (latest != balanced) {
                balanced = latest;
                balancer.update(latest.candidates(Target::of), process.nanoTime());
            }
            return balancer.pick(List.of(), process.nanoTime()).orElse(null);
        }

        private final class Request {
            private final Server server;
            private final Dice own;
            private final Call<?> call;
            private boolean hasEnded;

            Request(Target target, Dice own) {

                this.own = own;
                server = Objects.requireNonNull(servers.get(target.host()));
                call = policy == Policy.BALANCER
                        ? balancer.start(target, process.nanoTime())
                        : roundRobin.start(server.program());
            }

            void send() {
                double work = own.logNormal(service.work(), 0.5);
                at(now() + service.timeout(), () -> end(Outcome.TIMEOUT));
                if (server.has(Fault.WRONG_PORT) || server.has(Fault.EXPIRED_CERTIFICATE)) {
                    fail(server.has(Fault.WRONG_PORT) ? ConnectionFailure.REFUSED : ConnectionFailure.TLS);
                } else if (!server.has(Fault.DEADLOCK)) {
                    server.transmit(own, RETRANSMISSION, () -> serve(work));
                }
            }

            private void serve(double work) {
                Program program = server.program();
                if (program.isRunning()) {
                    at(
                            server.enqueue(work),
                            () -> server.transmit(
                                    own,
                                    RETRANSMISSION,
                                    () -> end(program.isRunning() ? Outcome.SUCCESS : Outcome.ERROR)));
                } else {
                    fail(ConnectionFailure.REFUSED);
                }
            }

            private void fail(ConnectionFailure failure) {
                hasEnded = true;
                failed++;
                call.end(failure, process.nanoTime());
            }

            private void end(Outcome outcome) {
                if (hasEnded) {
                    return;
                }
                hasEnded = true;
                failed += outcome == Outcome.SUCCESS ? 0 : 1;
                if (outcome == Outcome.ERROR) {
                    call.end(ConnectionFailure.BROKEN, process.nanoTime());
                } else {
                    call.end(outcome, process.nanoTime());
                }
            }
        }
    }
}
