package io.gossipdiscovery.sites.internal;

import static io.gossipdiscovery.bridge.internal.runtime.Nodes.await;
import static io.gossipdiscovery.bridge.internal.runtime.Nodes.awaitIds;
import static io.gossipdiscovery.bridge.internal.runtime.Nodes.ids;
import static io.gossipdiscovery.sites.internal.Proxy.post;
import static io.gossipdiscovery.sites.internal.Sites.awaitMore;
import static io.gossipdiscovery.sites.internal.Sites.awaitProblem;
import static io.gossipdiscovery.sites.internal.Sites.awaitState;
import static io.gossipdiscovery.sites.internal.Sites.count;
import static io.gossipdiscovery.sites.internal.Sites.instance;
import static io.gossipdiscovery.sites.internal.Sites.register;
import static io.gossipdiscovery.sites.internal.Sites.url;
import static io.gossipdiscovery.sites.internal.Sites.us;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.SiteLink.State;
import io.gossipdiscovery.sites.internal.Proxy.Reply;
import io.gossipdiscovery.sites.internal.link.LinkCipher;
import io.gossipdiscovery.sites.internal.link.PollFailure;
import io.gossipdiscovery.sites.internal.link.PollResponse;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Tag("slow")
class LinkSecurityTest {
    private static final List<String> ORDERS = List.of("orders");

    @TempDir
    private Path folder;

    private Sites sites;
    private RunningNode us;
    private LinkNode exporter;

    @BeforeEach
    void startExporter() {
        sites = new Sites(folder);
        us = sites.node();
        register(us, instance("orders", 1));
        exporter = sites.exportOrders(us);
    }

    @AfterEach
    void stop() {
        sites.close();
    }

    private Reply forward(byte[] request) throws IOException {
        return post(url(exporter), request);
    }

    /** Starts an importer of its own, and returns the check of what it says. */
    private Runnable expect(String problem, URI url) {
        RunningNode eu = sites.node();
        sites.importOrders(eu, url);
        return () -> {
            awaitProblem(eu, "us", problem);
            assertThat(eu.externalInstances().all()).isEmpty();
            assertThat(eu.catalog().sites().get(0).state()).isIn(State.CONNECTING, State.DISCONNECTED);
        };
    }

    private Runnable expect(String problem, Proxy.Rule rule) throws IOException {
        return expect(problem, sites.closing(new Proxy(rule)).url());
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void anExporterInAMinorityCountsOnlyUntilABetterOneAnswers() throws IOException {
        RunningNode cutOff = sites.node();
        register(cutOff, instance("orders", 9));
        URI real = url(sites.exportOrders(cutOff));
        Proxy minority = sites.closing(new Proxy(it -> inMinority(post(real, it))));
        Proxy majority = sites.closing(new Proxy(it -> new Reply(503, bytes("Down"))));
        RunningNode eu = sites.node();
        sites.importOrders(eu, minority.url(), majority.url());
        awaitIds(eu, "orders--us", "orders-9");

        majority.rule = this::forward;

        awaitIds(eu, "orders--us", "orders-1");
    }

    private Reply inMinority(Reply reply) throws IOException {
        if (reply.status() != 200) {
            return reply;
        }
        var cipher = LinkCipher.forAnswers(List.of(Base64.getDecoder().decode(sites.key)), "us", "eu");
        try {
            PollResponse it = PollResponse.read(cipher.decrypt(reply.body()));
            var changed = new PollResponse(
                    it.session(),
                    it.number(),
                    it.waitedMillis(),
                    it.isNew(),
                    true,
                    it.notExported(),
                    it.tooLarge(),
                    it.hash(),
                    it.groups());
            return new Reply(200, cipher.encrypt(changed.write()));
        } catch (PollFailure.Found e) {
            throw new IOException(e);
        }
    }

    @Test
    void aWrongAnswerChangesOnlyTheProblem() throws IOException {
        String damaged = "messages to or from us are damaged";
        String noLink = "the URL of us leads to no link port";
        List.of(
                        expect(damaged, it -> new Reply(200, altered(forward(it).body()))),
                        expect(damaged, it -> forward(altered(it))),
                        expect(
                                damaged,
                                it -> new Reply(200, Arrays.copyOf(forward(it).body(), 60))),
                        expect(
                                "us closes the connection without an answer",
                                it -> new Reply(200, forward(it).body(), 100_000)),
                        expect(
                                "us has no link to eu with this key. Compare the names of the sites",
                                reflected -> new Reply(200, reflected)),
                        expect(noLink, it -> new Reply(200, new byte[PollResponse.MAX_BYTES + 1])),
                        expect(noLink, it -> new Reply(200, bytes("<html>Welcome</html>"))),
                        expect(noLink, it -> new Reply(302, bytes("Moved"))),
                        expect(
                                "the proxy in front of us reaches no link node (502, 503 or 504)",
                                it -> new Reply(503, bytes("Busy"))),
                        expect("us refuses connections", URI.create("http://127.0.0.1:1")))
                .forEach(Runnable::run);
    }

    private static byte[] altered(byte[] message) {
        message[message.length - 20] ^= 1;
        return message;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void recordedMessagesHaveNoEffect() throws IOException {
        List<byte[]> requests = new CopyOnWriteArrayList<>();
        List<Reply> answers = new CopyOnWriteArrayList<>();
        Proxy proxy = sites.closing(new Proxy(request -> {
            Reply reply = forward(request);
            if (reply.status() == 200) {
                requests.add(request);
                answers.add(reply);
            }
            return reply;
        }));
        RunningNode eu = sites.node();
        LinkNode importer = sites.importOrders(eu, proxy.url());
        awaitIds(eu, "orders--us", "orders-1");
        Reply withOrders = answers.get(0);
        us.externalInstances().deregister(instance("orders", 1).key());
        awaitIds(eu, "orders--us");

        proxy.rule = request -> withOrders;

        awaitProblem(eu, "us", "messages to or from us are repeated on their way");
        awaitState(eu, "us", State.DISCONNECTED);
        assertThat(ids(eu, "orders--us")).isEmpty();
        assertThat(count(importer, "answers.invalid")).isPositive();
        assertThat(forward(requests.get(0)).status()).isEqualTo(409);
        assertThat(count(exporter, "requests.replayed")).isPositive();
        assertThat(forward(withOrders.body()).status()).isEqualTo(403);
        assertThat(new String(requests.get(0), StandardCharsets.ISO_8859_1)).doesNotContain("orders");

        proxy.rule = this::forward;
        awaitState(eu, "us", State.LINKED);
    }

    @Test
    void aWrongKeyOrNameIsNamed() {
        LinkText link = LinkText.of("us", sites.file(Sites.newKey()))
                .withUrls(List.of(url(exporter)))
                .withImport(ORDERS);
        RunningNode eu = sites.node();
        RunningNode ap = sites.node();
        sites.start(eu, SiteText.of("eu").withLink(link));
        sites.start(
                ap, SiteText.of("ap").withLink(sites.link("us", url(exporter)).withImport(ORDERS)));

        awaitProblem(eu, "us", "us uses another key, or has no link to eu");
        awaitProblem(ap, "us", "us has no link to ap with this key. Compare the names of the sites");
        assertThat(count(exporter, "requests.denied")).isPositive();
        assertThat(count(exporter, "requests.answered")).isZero();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aKeyChangesWhileTheLinkRuns() throws IOException {
        String old = sites.key;
        String next = Sites.newKey();
        Path here = sites.file(old, next);
        Path there = sites.file(next, old);
        LinkNode rotating = sites.start(us, us(LinkText.of("eu", there).withExport(ORDERS)));
        List<Integer> keyIds = new CopyOnWriteArrayList<>();
        List<byte[]> requests = new CopyOnWriteArrayList<>();
        Proxy.Rule rule = request -> {
            keyIds.add(Arrays.hashCode(Arrays.copyOf(request, 5)));
            requests.add(request);
            return post(url(rotating), request);
        };
        URI url = sites.closing(new Proxy(rule)).url();
        RunningNode eu = sites.node();
        LinkText link = LinkText.of("us", here).withUrls(List.of(url)).withImport(ORDERS);
        LinkNode importer = sites.start(eu, SiteText.of("eu").withLink(link));
        awaitState(eu, "us", State.LINKED);

        Sites.write(here, next, old);
        await().until(() -> keyIds.stream().distinct().count() == 2);
        Sites.write(here, next);
        Sites.write(there, next);
        awaitMore(importer, "polls.answered", 2);

        assertThat(count(rotating, "requests.denied")).isZero();
        assertThat(count(importer, "answers.invalid")).isZero();
        // The first request has the old key, and is denied once the exporter has read its file.
        await().until(() -> post(url(rotating), requests.get(0)).status() == 403);
        expect("us uses another key, or has no link to eu", url(rotating)).run();
    }

    @Test
    void aKeyServesOnlyOnePair() {
        NodeConfig config = NodeConfig.local().security(it -> it.withKeys(List.of(sites.key)));
        RunningNode encrypted = sites.closing(RunningNode.start(config));
        SiteText one = SiteText.of("eu").withLink(sites.link("us"));

        assertThatThrownBy(() -> sites.start(encrypted, one))
                .hasMessageStartingWith("--link-key-file of the link to us has a key of this cluster");
        assertThatThrownBy(() -> sites.start(us, one.withLink(sites.link("ap"))))
                .hasMessageStartingWith("--link-key-file of the link to ap has a key of the link to us");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void httpsNeedsATrustedCertificateForTheHost() throws Exception {
        Path store = folder.resolve("store.p12");
        List<String> keytool = new ArrayList<>();
        keytool.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        keytool.addAll(List.of("-genkeypair -keyalg EC -dname CN=localhost -storepass secret".split(" ")));
        keytool.addAll(List.of("-keystore", store.toString()));
        assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();
        char[] password = "secret".toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(store.toFile(), password), password);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        Proxy proxy = sites.closing(new Proxy(server, this::forward));
        String problem = "TLS with us fails. Check the URL and the certificate";

        Runnable untrusted = expect(problem, proxy.url("https://localhost"));
        Properties before = (Properties) System.getProperties().clone();
        try {
            System.setProperty("javax.net.ssl.trustStore", store.toString());
            System.setProperty("javax.net.ssl.trustStorePassword", "secret");
            Runnable otherHost = expect(problem, proxy.url("https://127.0.0.1"));
            RunningNode eu = sites.node();
            sites.importOrders(eu, proxy.url("https://localhost"));

            awaitIds(eu, "orders--us", "orders-1");
            untrusted.run();
            otherHost.run();
        } finally {
            System.setProperties(before);
        }
    }
}
