package io.gossipdiscovery.system;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.join.JoinGate;
import io.gossipdiscovery.internal.join.JoinMonitor;
import io.gossipdiscovery.internal.join.SeedAnswer;
import io.gossipdiscovery.internal.join.SeedAnswer.Kind;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimNode;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Applications that start with the real protocol, monitor and gate, and one form of seed. Machines 0 and 1 run the seeds. */
final class Startup {

    static final int SEEDS = 2;
    static final int MACHINES = 6;

    private static final Address BALANCER = Address.of("10.9.0.1", 7946);
    private static final JoinGate GATE = new JoinGate(Duration.ofSeconds(30), false, false, true);

    /** How the applications name their seeds. */
    enum Form {
        ONE_ADDRESS,
        ADDRESSES,
        HOSTS,
        LOAD_BALANCER,
        /** A load balancer that leads only to the seeds that are ready. */
        LOAD_BALANCER_OF_READY,
        /** The public address of the only seed, whose NAT does not lead it to itself. */
        NAT,
        /** A name for the seeds that run. */
        NAME,
        /** A name for the seeds that are ready. */
        NAME_OF_READY,
        /** One name for all applications that run, and another one for those that are ready. */
        READY_SEEDS
    }

    final SimCluster cluster;
    final SplittableRandom random;
    final Map<Integer, Application> applications = new TreeMap<>();

    private final Form form;
    private final Set<Integer> withWrongKey;
    private int turn;

    Startup(Form form, long seed, Set<Integer> withWrongKey) {
        this.form = form;
        this.withWrongKey = withWrongKey;
        random = new SplittableRandom(seed);
        // To the protocol, another key is the same as another name.
        cluster = SimCluster.of(MACHINES)
                .seed(seed)
                .scenario("start with " + form)
                .seeds()
                .config(node -> NodeConfig.lan().cluster(withWrongKey.contains(node) ? "wrong" : "right"))
                .build();
    }

    Application start(int machine) {
        Application application = new Application(machine);
        applications.put(machine, application);
        return application;
    }

    void kill(int machine) {
        Objects.requireNonNull(applications.remove(machine));
        if (random.nextBoolean()) {
            cluster.kill(machine);
        } else {
            cluster.crash(machine);
        }
    }

    void runUpTo(int seconds) {
        cluster.runFor(Duration.ofMillis(1 + random.nextInt(1000 * seconds)));
    }

    private List<Address> addresses(Predicate<Application> isListed) {
        return applications.values().stream()
                .filter(isListed)
                .map(it -> it.node.address())
                .toList();
    }

    private Seeds seeds() {
        List<Address> fixed =
                IntStream.range(0, SEEDS).mapToObj(SimAddresses::of).toList();
        SeedSource source = switch (form) {
            case ONE_ADDRESS -> () -> fixed.subList(0, 1);
            case ADDRESSES -> () -> fixed;
            case HOSTS -> Seeds.parse(fixed.stream().map(Address::host).toList());
            case LOAD_BALANCER, LOAD_BALANCER_OF_READY, NAT -> () -> List.of(BALANCER);
            case NAME -> () -> addresses(it -> it.isSeed());
            case NAME_OF_READY -> () -> addresses(it -> it.isSeed() && it.isReady);
            case READY_SEEDS -> () -> addresses(any -> true);
        };
        return new Seeds(List.of(source));
    }

    /** Returns the application at which a connection to an address arrives. */
    private Optional<Application> route(Address address, Application from) {
        List<Application> all = applications.values().stream()
                .filter(it -> address.equals(BALANCER)
                        ? it.isTargetFor(from)
                        : it.node.address().equals(address))
                .toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(Math.floorMod(turn++, all.size())));
    }

    /** A process, from the start of its node until it is ready. */
    final class Application implements JoinMonitor.Host {

        final SimNode node;
        final JoinMonitor join;
        boolean isReady;
        boolean hadJoinedWhenReady;

        private final Instance instance;
        private final Duration contextTime = Duration.ofMillis(random.nextInt(100, 10_000));
        private boolean isWaiting;

        private Application(int machine) {
            node = cluster.node(machine);
            instance = Program.instanceOf("orders", node.address().host());
            cluster.start(machine, List.of(instance.withStatus(InstanceStatus.STARTING)));
            NodeConfig config = NodeConfig.lan().key("A".repeat(43) + "=").seeds("seeds.example:7946");
            join = new JoinMonitor(
                    config,
                    seeds(),
                    this,
                    task -> later(2, task),
                    () -> cluster.now().toNanos());
            join.lookUp();
            later(50, this::step);
        }

        boolean isSeed() {
            return node.index() < (form == Form.ONE_ADDRESS || form == Form.NAT ? 1 : SEEDS);
        }

        private boolean isTargetFor(Application from) {
            return isSeed() && (form != Form.LOAD_BALANCER_OF_READY || isReady) && !(form == Form.NAT && equals(from));
        }

        private void later(long millis, Runnable task) {
            cluster.in(Duration.ofMillis(millis), () -> {
                if (equals(applications.get(node.index()))) {
                    task.run();
                }
            });
        }

        private void step() {
            // Every packet passes in this network, so a peer's probe arrives as soon as the peer is known.
            join.update(
                    node.expectsMembers(),
                    node.hasViewOfPeer(),
                    members().stream().skip(1).map(it -> it.id().address()).toList());
            join.refresh();
            if (form == Form.LOAD_BALANCER_OF_READY || form == Form.NAT) {
                seedsFound(List.of(BALANCER));
            }
            if (!isReady && join.elapsed().compareTo(contextTime) >= 0) {
                askGate();
            }
            later(isReady || join.elapsed().compareTo(Duration.ofMinutes(1)) > 0 ? 1000 : 100, this::step);
        }

        private void askGate() {
            if (!isWaiting) {
                join.beginWait(form == Form.READY_SEEDS ? List.of("ready.example:7946") : List.of(), false);
                isWaiting = true;
            }
            if (GATE.reasonToWait(join.facts(false), join.elapsed()).isPresent()) {
                join.refreshForWait();
            } else {
                isReady = true;
                hadJoinedWhenReady = join.hasJoined();
                cluster.setInstances(node.index(), List.of(instance));
            }
        }

        @Override
        public List<Member> members() {
            return node.members();
        }

        @Override
        public List<Instance> registered() {
            return List.of(instance);
        }

        @Override
        public boolean isLive(Address member) {
            return members().stream()
                    .anyMatch(it -> it.status().isLive() && it.id().address().equals(member));
        }

        @Override
        public void seedsFound(List<Address> seeds) {
            Stream<Address> targets =
                    seeds.contains(BALANCER) ? addresses(it -> it.isTargetFor(this)).stream() : seeds.stream();
            cluster.setSeeds(
                    node.index(),
                    targets.mapToInt(it -> SimAddresses.node(it, MACHINES))
                            .filter(it -> it != SimAddresses.UNKNOWN)
                            .toArray());
        }

        @Override
        public List<Address> lookUp(String readySeed) {
            return addresses(it -> it.isReady);
        }

        @Override
        public boolean isOwn(Address address) {
            return address.equals(node.address());
        }

        @Override
        public SeedAnswer ask(Address seed) {
            Application other = route(seed, this).orElse(null);
            if (other == null) {
                int machine = SimAddresses.node(seed.withPort(node.address().port()), MACHINES);
                boolean isUp = machine == SimAddresses.UNKNOWN
                        || cluster.node(machine).isAlive()
                        || cluster.node(machine).refusesConnections();
                return SeedAnswer.of(isUp ? Kind.REFUSED : Kind.NO_CONNECTION, "nothing runs there");
            }
            if (withWrongKey.contains(node.index()) != withWrongKey.contains(other.node.index())) {
                return new SeedAnswer(Kind.REJECTED, "another key", null, other.join.hasReadyPeer());
            }
            return new SeedAnswer(
                    equals(other) ? Kind.FORWARDED_TO_SELF : Kind.NODE, "it answers", other.node.address(), false);
        }

        @Override
        public String toString() {
            return "machine " + node.index() + " " + join.facts(false);
        }
    }
}
