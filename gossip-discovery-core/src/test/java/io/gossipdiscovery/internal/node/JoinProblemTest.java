package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.config.DefaultSeeds;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.internal.config.SettingName;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.ProblemKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that cannot join says why. */
class JoinProblemTest {
    private static final NodeConfig CONFIG = NodeConfig.local()
            .cluster("test")
            .bind("127.0.0.1", 0)
            .names(Map.of(SettingName.JOIN_REQUIRED, "join.required"));

    /** Is never assigned as a free port. */
    private static final String GONE = "127.0.0.1:1";

    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.forEach(Node::close);
    }

    /** The node is in the cluster "test". A letter stands for a key. */
    @ParameterizedTest
    @CsvSource({
        "A, B, test,  unknown_key,   it encrypts with another key",
        "A,  , test,  unknown_key,   it does not encrypt",
        " , A, test,  not_encrypted, this node has no key",
        "A, A, other, cluster,       another cluster name",
        " ,  , other, cluster,       another cluster name"
    })
    void aRejectionIsAProblemAtOnce(String ownKey, String seedKey, String seedCluster, String counter, String reason) {
        Node seed = start(withKey(seedKey).cluster(seedCluster));
        long before = System.nanoTime();
        Node node = start(withKey(ownKey).seeds(GONE, address(seed).toString()));

        await("the node is rejected").until(() -> node.joinProblem(before).isPresent());

        Problem problem = node.joinProblem(before).orElseThrow();
        assertThat(problem.kind()).isEqualTo(ProblemKind.NOT_JOINED);
        assertThat(problem.severity()).isEqualTo(Problem.Severity.CRITICAL);
        assertThat(problem.detail()).contains(address(seed) + " rejects it", reason);
        await("it is listed").until(() -> node.diagnostics().problems().contains(problem));
        assertThat(seed.counters().snapshot().get("rejected." + counter)).isPositive();
        assertThat(seed.counters().snapshot().get("rejected.corrupt")).isZero();
        assertThat(later(seed)).isEmpty();
        assertThat(node.join().facts(true).isRejected()).isTrue();
    }

    @Test
    void aSeedTellsARejectedNodeWhetherItHasAReadyPeer() {
        Node seed = start(withKey("A"));
        seed.register(Instance.of("gateway", "gateway-1", "127.0.0.1", 8080));
        NodeClient stranger = new NodeClient(withKey("B"));
        Address self = Address.parse(GONE);
        assertThat(stranger.identify(address(seed), self).hasReadyPeer()).isFalse();

        start(withKey("A").seeds(address(seed).toString()))
                .register(Instance.of("orders", "orders-1", "127.0.0.1", 8081));

        await("the seed says so")
                .until(() -> stranger.identify(address(seed), self).hasReadyPeer());
    }

    @Test
    void anotherUsersNodeIsOnlyAWarningThatSaysHowToShareACluster() {
        Node stranger = start(withKey("A"));
        long before = System.nanoTime();
        Node node = start(CONFIG.seeds(address(stranger).toString()));

        await("the node is rejected").until(() -> node.join().rejection().isPresent());

        Problem problem = node.joinProblem(before).orElseThrow();
        assertThat(problem.severity()).isEqualTo(Problem.Severity.WARNING);
        assertThat(problem.detail())
                .contains("may belong to another user", "To share a cluster, set the same security.key");
        assertThat(node.join().facts(true).isRejected())
                .as("if it may be the first")
                .isFalse();
        assertThat(node.join().facts(false).isRejected()).isTrue();
        assertThat(node.members()).hasSize(1);
    }

    @Test
    void silenceBecomesAProblemLaterAndEndsWithTheJoin() {
        AtomicReference<Address> seed = new AtomicReference<>(Address.parse(GONE));
        long before = System.nanoTime();
        Node node = start(CONFIG, () -> List.of(seed.get()));
        await("the seed is known")
                .until(() -> node.diagnostics().explainSeeds().toString().contains(GONE));

        assertThat(node.joinProblem(before + JoinProblems.SILENCE.toNanos() - 1))
                .isEmpty();
        Problem problem = later(node).orElseThrow();
        assertThat(problem.severity()).isEqualTo(Problem.Severity.WARNING);
        assertThat(problem.detail())
                .contains("callers cannot find it", "join.required", GONE, "Check the settings seeds")
                .doesNotContain("bind.address");

        Node peer = start(CONFIG);
        seed.set(address(peer));
        await("the node joins").until(() -> node.joined().isDone());
        assertThat(later(node)).isEmpty();

        peer.close();
        await("the peer is dead").until(() -> !node.join().hasPeer());
        assertThat(later(node)).isEmpty();
    }

    @Test
    void silenceIsNormalForASeed() {
        AtomicReference<List<Address>> seeds = new AtomicReference<>(List.of());
        Node node = start(CONFIG.seeds(GONE), seeds::get);
        seeds.set(List.of(address(node)));

        await("the node is a seed").until(() -> node.join().isSeed());

        assertThat(later(node).orElseThrow().detail()).contains("normal for the first node");
    }

    @Test
    void lostSeedsAreAProblemAfterFiveMinutesUntilOneReturns() {
        Node seed = start(CONFIG);
        Node node = start(CONFIG.seeds(GONE, address(seed).toString()));
        await("the node joins").until(() -> node.joined().isDone());
        long before = System.nanoTime();
        assertThat(node.joinProblem(before)).isEmpty();

        seed.close();
        await("the seed is dead").until(() -> !isLive(seed, node));

        assertThat(node.joinProblem(before + JoinProblems.LOSS.toNanos() - 1)).isEmpty();
        Problem problem = afterLoss(node).orElseThrow();
        assertThat(problem.kind()).isEqualTo(ProblemKind.SEEDS_LOST);
        assertThat(problem.text())
                .contains("New instances cannot join", address(seed).toString());

        start(CONFIG.bind("127.0.0.1", address(seed).port()));
        await("the seed is back").until(() -> isLive(seed, node));
        assertThat(node.joinProblem(System.nanoTime())).isEmpty();
    }

    @Test
    void aNameThatNoLongerResolvesIsALostSeed() {
        Node seed = start(CONFIG);
        AtomicBoolean isDeleted = new AtomicBoolean();
        Node node = start(CONFIG, () -> {
            if (isDeleted.get()) {
                throw new IllegalStateException("on purpose: unknown host");
            }
            return List.of(address(seed));
        });
        await("the node joins").until(() -> node.joined().isDone());

        isDeleted.set(true);
        node.supervisor.renew(); // looks the seeds up at once

        await("the lookup fails")
                .until(() -> !node.diagnostics().seeds().get(0).failure().isEmpty());

        assertThat(afterLoss(node).orElseThrow().text()).contains("New instances cannot join", "unknown host");
    }

    @Test
    void theDefaultSeedsAreNeverLost() {
        Node node = start(CONFIG.seeds(DefaultSeeds.of(Address.parse(GONE))));
        start(CONFIG.seeds(address(node).toString()));
        await("the node joins").until(() -> node.joined().isDone());

        assertThat(afterLoss(node)).isEmpty();
    }

    /** The rule for lost seeds reads the members, which are published after the number of peers. */
    private static boolean isLive(Node seed, Node observer) {
        return observer.view
                .member(address(seed))
                .filter(it -> it.status().isLive())
                .isPresent();
    }

    private static Optional<Problem> afterLoss(Node node) {
        return node.joinProblem(System.nanoTime() + JoinProblems.LOSS.toNanos());
    }

    /** A socket on loopback sends nothing to this address, which is reserved for documentation. */
    @Test
    void aNodeOnLoopbackWhoseSeedIsElsewhereNamesTheBindAddress() {
        Node node = start(CONFIG, () -> List.of(Address.parse("203.0.113.7:7946")));
        await("the seed is known")
                .until(() -> node.diagnostics().explainSeeds().toString().contains("203.0.113.7"));

        assertThat(later(node).orElseThrow().detail()).contains("bind.address").doesNotContain("open the port");
    }

    @Test
    void aNodeWithoutSeedsHasNoProblem() {
        assertThat(later(start(CONFIG))).isEmpty();
    }

    /** A node that happens to run on this machine would reject this one, which is another problem. */
    @Test
    void theSilenceOfTheDefaultSeedsIsNoProblem() {
        Node node = start(CONFIG.seeds(DefaultSeeds.of(Address.parse(GONE))));

        assertThat(later(node).stream()).allMatch(it -> it.detail().contains("rejects it") && !it.affectsCalls());
    }

    private static Optional<Problem> later(Node node) {
        return node.joinProblem(System.nanoTime() + JoinProblems.SILENCE.toNanos());
    }

    private static NodeConfig withKey(String letter) {
        return letter == null
                ? CONFIG.security(it -> it.withMode(SecurityMode.NONE))
                : CONFIG.key(letter.repeat(42) + "A=");
    }

    private static Address address(Node node) {
        return node.self().address();
    }

    private Node start(NodeConfig config, SeedSource... moreSeeds) {
        Node node = Node.start(config, List.of(moreSeeds), Network.SOCKETS);
        nodes.add(node);
        return node;
    }
}
