package io.gossipdiscovery.registries.eureka;

import static io.gossipdiscovery.network.Ports.freePort;
import static io.gossipdiscovery.registries.eureka.Company.await;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;

import java.io.StringReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;

/** Sends the same requests to a real Eureka server and to bridges, and compares each field. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("release")
class SameAsEurekaTest {

    private static final long SEED = Long.getLong("eureka.seed", 1);
    private static final int ROUNDS = Integer.getInteger("eureka.rounds", 10);

    private static final String PLAIN =
            """
            {"instance": {"instanceId": "i:1", "app": "ORDERS", "hostName": "Shop.example", "ipAddr": "10.0.0.1",
            "status": "UP", "port": {"$": 8080, "@enabled": "true"}, "securePort": {"$": 443, "@enabled": "false"},
            "dataCenterInfo": {"@class": "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo", "name": "MyOwn"},
            "leaseInfo": {"renewalIntervalInSecs": 30, "durationInSecs": 900},
            "metadata": {"management.port": "8081", "a_b": "<ü>", "a/b": "1"},
            "homePageUrl": "http://Shop.example:8080/", "statusPageUrl": "http://Shop.example:8081/x/info",
            "healthCheckUrl": "http://Shop.example:8081/x/health", "vipAddress": "myOrders,second",
            "secureVipAddress": "safe", "lastDirtyTimestamp": "1000"}}""";

    private static final String AMAZON =
            """
            {"instance": {"instanceId": "i-2", "app": "stock", "appGroupName": "shop", "hostName": "h", "ipAddr": "10.0.0.2",
            "status": "STARTING", "port": {"$": 80, "@enabled": false}, "securePort": {"$": "8443", "@enabled": true},
            "dataCenterInfo": {"@class": "com.netflix.appinfo.AmazonInfo", "name": "Amazon",
                               "metadata": {"instance-id": "i-2", "availability-zone": "eu-west-1a"}},
            "leaseInfo": {"durationInSecs": 900}, "secureHealthCheckUrl": "https://h:8443/up", "lastDirtyTimestamp": "1000"}}""";

    private static final String ONE = "apps/ORDERS/i:1";

    private static final List<String> STATUSES =
            List.of("UP", "UP", "OUT_OF_SERVICE", "DOWN", "STARTING");
    private static final int LONG_LEASE = 900;
    private static final int SHORT_LEASE = 3;

    private final Company company = new Company();
    private final int eureka = freePort();
    private final int bridge = company.firstBridge(0).port();
    private final List<Integer> bridges = List.of(bridge, company.bridge(0).awaitReady().port());

    @BeforeAll
    void start() {
        company.eurekaServer(
                eureka,
                "eureka.server.enable-self-preservation=false",
                "eureka.server.eviction-interval-timer-in-ms=20");
        System.out.println("eureka.seed=" + SEED);
    }

    @AfterAll
    void close() {
        company.close();
    }

    @Test
    void eachAnswerHasTheSameStatusFieldsTypesAndValues() {

        both("PUT " + ONE, "", 404);
        both("POST apps/ORDERS", PLAIN, 204);
        sameDocument("apps/");
        both("POST apps/STOCK", AMAZON, 204);
        both("POST apps/STOCK", PLAIN, 400);
        for (String path :
                List.of(
                        "apps",
                        "apps/ORDERS",
                        "apps/stock",
                        ONE,
                        "instances/i-2",
                        "vips/second",
                        "svips/safe",
                        "vips/none")) {
            sameDocument(path);
        }
        List.of("apps/NONE", "apps/ORDERS/none", "instances/none")
                .forEach(it -> both("GET " + it, "", 404));

        both("PUT " + ONE + "?status=UP&lastDirtyTimestamp=1000", "", 200);
        both("PUT " + ONE + "?status=UP&lastDirtyTimestamp=999", "", 200);
        both("PUT " + ONE + "?status=UP&lastDirtyTimestamp=1001", "", 404);
        change("PUT " + ONE + "/status?value=OUT_OF_SERVICE", "", 200);
        change("PUT " + ONE + "?status=UP&lastDirtyTimestamp=1000", "", 200);
        change("POST apps/ORDERS", PLAIN.replace("\"UP\"", "\"DOWN\""), 204);
        change("POST apps/ORDERS", PLAIN, 204);
        change("DELETE " + ONE + "/status", "", 200);
        change("PUT " + ONE, "", 404);
        change("POST apps/ORDERS", PLAIN, 204);
        change("PUT " + ONE + "/status?value=DOWN", "", 200);
        change("DELETE " + ONE + "/status?value=UP", "", 200);
        change("PUT " + ONE + "/metadata?management.port=9&colour=dark%20red", "", 200);
        both("PUT apps/ORDERS/none/status?value=UP", "", 404);
        both("DELETE " + ONE, "", 200);
        both("DELETE " + ONE, "", 404);
        sameDocument("apps");
        both("DELETE apps/STOCK/i-2", "", 200);
    }

    Stream<List<String>> awkwardChanges() {
        List<String> all = AwkwardRegistrations.CHANGES;
        Random random = new Random(SEED);
        return Stream.concat(
                all.stream().map(List::of),
                Stream.generate(() -> random.ints(4, 0, all.size()).mapToObj(all::get).toList())
                        .limit(ROUNDS));
    }

    @ParameterizedTest
    @MethodSource("awkwardChanges")
    void anAwkwardRegistrationLooksTheSameInJsonAndInXml(List<String> changes) {
        JsonObject instance = AwkwardRegistrations.apply(PLAIN, changes);
        String app = "apps/" + segment(instance, "app");
        String path = app + "/" + segment(instance, "instanceId");
        try {
            both("POST " + app, "{\"instance\":" + instance + "}", 204);
            sameJson(path, changes);
            sameStatus("PUT " + path, "", changes);

            String xml = Http.send(eureka, "GET /eureka/" + app, "application/xml", "").body();
            both("DELETE " + path, "", 200);
            await().pollInterval(Duration.ofMillis(5))
                    .until(
                            () ->
                                    Http.send(bridge, "GET /eureka/" + path, Http.JSON, "").status()
                                            == 404);
            both(
                    "POST " + app,
                    xml.substring(xml.indexOf("<instance>"), xml.lastIndexOf("</application>")),
                    204);
            sameJson(path, xml);
        } finally {
            sameStatus("DELETE " + path, "", changes);
        }
    }

    /**
     * Each request goes to either bridge. After each round, some clients let their lease expire.
     */
    @Test
    void generatedSequencesOfRequestsAndExpiriesHaveTheSameResults() {
        Random random = new Random(SEED);
        List<Client> clients = new ArrayList<>();
        for (int port = 8080; port < 8083; port++) {
            clients.add(new Client("ORDERS", port, random));
            clients.add(new Client("STOCK", port, random));
        }
        // These keep the bridges out of self-preservation, even if all other clients are silent.
        List<Client> healthy =
                IntStream.range(0, 40).mapToObj(it -> new Client("CART", 1 + it, random)).toList();
        try {
            healthy.forEach(it -> it.register(LONG_LEASE));
            for (int round = 0; round < ROUNDS / 3; round++) {
                for (int step = 0; step < 12; step++) {
                    clients.forEach(Client::sendAnyRequest);
                    compare(clients);
                }
                letLeasesExpire(clients, random);
            }
        } finally {
            for (Client it : Stream.concat(clients.stream(), healthy.stream()).toList()) {
                it.sendWithoutComparing("DELETE " + it.path);
            }
        }
    }

    private void letLeasesExpire(List<Client> clients, Random random) {
        List<Client> running = clients.stream().filter(any -> random.nextBoolean()).toList();
        List<Client> silent = clients.stream().filter(it -> !running.contains(it)).toList();
        for (Client client : clients) {
            client.register(SHORT_LEASE);
        }
        compare(clients);
        silent.stream().filter(any -> random.nextBoolean()).forEach(Client::renew);

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> {
                            running.forEach(it -> it.sendWithoutComparing("PUT " + it.path));
                            clients.forEach(Client::assertListedWhileEurekaListsIt);
                            return silent.stream().allMatch(Client::isGone);
                        });

        compare(clients);
        running.forEach(it -> it.register(LONG_LEASE));
        compare(clients);
    }

    private void compare(List<Client> clients) {
        for (Client client : clients) {
            sameJson(client.path, client.trace);
        }
    }

    /** Sends each request to Eureka and to one of the bridges. */
    private final class Client {
        final String app;
        final int port;
        final String path;
        final Random random;
        final List<String> trace = new ArrayList<>();
        int dirty = 1000;

        Client(String app, int port, Random source) {
            this.app = app;
            this.port = port;
            path = "apps/%s/%s-%d".formatted(app, app, port);
            random = new Random(source.nextLong());
        }

        void sendAnyRequest() {
            String status = anyStatus();
            switch (trace.isEmpty() ? 0 : random.nextInt(11)) {
                case 0, 1, 2 -> register(LONG_LEASE);
                case 3 -> renew();
                case 4 ->
                        send(
                                "PUT %s?status=%s&lastDirtyTimestamp=%d"
                                        .formatted(path, status, dirty + random.nextInt(-1, 2)),
                                "");
                case 5, 6 -> send("PUT " + path + "/status?value=" + status, "");
                case 7 -> send("DELETE " + path + "/status", "");
                case 8 -> send("DELETE " + path + "/status?value=" + status, "");
                case 9 -> send("PUT " + path + "/metadata?a=" + status, "");
                default -> send("DELETE " + path, "");
            }
        }

        void register(int leaseSeconds) {
            String status = anyStatus();
            trace.add("registers as %s for %d s".formatted(status, leaseSeconds));
            send(
                    "POST apps/" + app,
                    PLAIN.replace("8080", "" + port)
                            .replace("i:1", app + "-" + port)
                            .replace("ORDERS", app)
                            .replace(": 900", ": " + leaseSeconds)
                            .replace("\"UP\"", '"' + status + '"')
                            .replace("\"1000\"", "\"" + ++dirty + '"'));
        }

        void renew() {
            send("PUT " + path, "");
        }

        private String anyStatus() {
            return STATUSES.get(random.nextInt(STATUSES.size()));
        }

        private void send(String request, String body) {
            int index = random.nextInt(bridges.size());
            trace.add(request + " at bridge " + index);
            int expected = status(eureka, request, body);
            assertThat(status(bridges.get(index), request, body))
                    .as("%s", trace)
                    .isEqualTo(expected);
        }

        /** Does not draw from the seeded numbers, because the number of calls varies. */
        void sendWithoutComparing(String request) {
            status(eureka, request, "");
            status(bridges.get(ThreadLocalRandom.current().nextInt(bridges.size())), request, "");
        }

        void assertListedWhileEurekaListsIt() {
            assertThat(bridges.stream().allMatch(this::isListedAt) || !isListedAt(eureka))
                    .as("listed as long as in Eureka after %s", trace)
                    .isTrue();
        }

        boolean isGone() {
            return !isListedAt(eureka) && bridges.stream().noneMatch(this::isListedAt);
        }

        private boolean isListedAt(int server) {
            return status(server, "GET " + path, "") == 200;
        }
    }

    private static int status(int port, String request, String body) {
        return Http.send(port, request.replace(" ", " /eureka/"), Http.JSON, body).status();
    }

    private static String segment(JsonObject instance, String field) {
        return URLEncoder.encode(instance.get(field).getAsString(), StandardCharsets.UTF_8)
                .replace("+", "%20");
    }

    private void sameStatus(String request, String body, Object context) {
        assertThat(status(bridge, request, body))
                .as("%s", context)
                .isEqualTo(status(eureka, request, body));
    }

    private void sameJson(String path, Object context) {
        for (int port : bridges) {
            await().atMost(Duration.ofSeconds(15))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(5))
                    .untilAsserted(
                            () ->
                                    assertThat(fields(port, path, Http.JSON))
                                            .as("%s", context)
                                            .containsExactlyInAnyOrderEntriesOf(
                                                    fields(eureka, path, Http.JSON)));
        }
    }

    private void both(String request, String body, int status) {
        for (int port : List.of(eureka, bridge)) {
            Http answer = Http.send(port, request.replace(" ", " /eureka/"), Http.JSON, body);
            assertThat(answer.status())
                    .as("%s at the bridge: %s", request, port == bridge)
                    .isEqualTo(status);
        }
    }

    private void change(String request, String body, int status) {
        both(request, body, status);
        sameDocument(
                "apps/ORDERS"); // in the XML of one instance, Eureka says DOWN for OUT_OF_SERVICE
    }

    private void sameDocument(String path) {
        for (String type : List.of(Http.JSON, "application/xml")) {
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(
                            () ->
                                    assertThat(fields(bridge, path, type))
                                            .as(path)
                                            .isEqualTo(fields(eureka, path, type)));
        }
    }

    /** Returns each value by its path, without those that a bridge does not know or need. */
    private static Map<String, String> fields(int port, String path, String type) throws Exception {
        Http answer = Http.send(port, "GET /eureka/" + path, type, "");
        if (answer.status() == 404) {
            return Map.of();
        }
        String body = answer.body();
        Map<String, String> fields = new TreeMap<>();
        if (type.equals(Http.JSON)) {
            collect("", JsonParser.parseString(body), fields);
        } else {
            InputSource source = new InputSource(new StringReader(body));
            collect(
                    "",
                    DocumentBuilderFactory.newDefaultInstance()
                            .newDocumentBuilder()
                            .parse(source)
                            .getDocumentElement(),
                    fields);
        }
        // Of these, only the type counts: a number, or a text in quotes.
        fields.replaceAll(
                (name, value) ->
                        name.matches(".*(Timestamp|versions__delta|actionType)")
                                        && !name.endsWith("DirtyTimestamp")
                                ? value.replaceAll("[^\"]+", "any")
                                : value);
        fields.keySet().removeIf(name -> name.endsWith("/metadata/@class")); // Java's empty map
        return fields;
    }

    /** Names an element of a list by its application, because the order may differ. */
    private static void collect(String path, JsonElement json, Map<String, String> fields) {
        if (json.isJsonObject()) {
            json.getAsJsonObject()
                    .entrySet()
                    .forEach(it -> collect(path + "/" + it.getKey(), it.getValue(), fields));
        } else if (json.isJsonArray()) {
            fields.put(path, "list of " + json.getAsJsonArray().size());
            json.getAsJsonArray()
                    .forEach(
                            it ->
                                    collect(
                                            path + "[" + it.getAsJsonObject().get("name") + "]",
                                            it,
                                            fields));
        } else {
            fields.put(path, json.toString());
        }
    }

    private static void collect(String parent, Node xml, Map<String, String> fields) {
        String path = parent + "/" + xml.getNodeName();
        if (xml instanceof Element element && element.getTagName().equals("application")) {
            path += "[" + element.getElementsByTagName("name").item(0).getTextContent() + "]";
        }
        for (int i = 0; i < xml.getAttributes().getLength(); i++) {
            Node attribute = xml.getAttributes().item(i);
            fields.put(path + "/@" + attribute.getNodeName(), attribute.getNodeValue());
        }
        for (Node child = xml.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child.getNodeType() == Node.ELEMENT_NODE) {
                collect(path, child, fields);
            } else if (!child.getNodeValue().isBlank()) {
                fields.put(path, child.getNodeValue());
            }
        }
    }
}
