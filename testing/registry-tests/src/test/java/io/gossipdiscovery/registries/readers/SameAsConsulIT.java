package io.gossipdiscovery.registries.readers;

import static io.gossipdiscovery.processes.Ports.freePort;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.processes.ChildProcess;
import io.gossipdiscovery.registries.clients.ClassPaths;
import io.gossipdiscovery.registries.clients.Programs;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends the same requests to a real Consul and to the bridge, which have the same instance. */
@Tag("registry")
class SameAsConsulIT {
    private static final String REGISTRATION = """
            {"ID": "a", "Name": "orders", "Address": "127.0.0.2", "Port": 80, "Tags": ["new"],
             "Meta": {"zone": "eu", "version": "2", "secure": "false"},
             "Check": {"TTL": "1h", "Status": "passing"}}""";

    private static final int PORT = freePort();
    private static ChildProcess consul;
    private static Shop shop;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        consul = Programs.start(
                directory,
                "consul",
                "agent",
                "-dev",
                "-bind=127.0.0.1",
                "-dns-port=-1",
                "-grpc-port=-1",
                "-serf-wan-port=-1",
                "-http-port=" + PORT,
                "-server-port=" + freePort(),
                "-serf-lan-port=" + freePort(),
                "-hcl=disable_update_check=true");
        shop = new Shop();
        shop.start(Instance.of("orders", "a", "127.0.0.2", 80)
                .withVersion("2")
                .withMetadata(Map.of("zone", "eu", "tag.0", "new")));
        await().atMost(Shop.LIMIT)
                .ignoreExceptions()
                .until(() -> Shop.send(PORT, "PUT", "/v1/agent/service/register", REGISTRATION)
                                .statusCode()
                        == 200);
        await().atMost(Shop.LIMIT)
                .ignoreExceptions()
                .until(() -> Shop.send(PORT, "GET", "/v1/health/state/passing", "")
                        .body()
                        .contains("service:a"));
    }

    @AfterAll
    static void stop() throws Exception {
        if (consul != null) {
            consul.close();
        }
        if (shop != null) {
            shop.close();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "health/service/orders",
                "health/service/ORDERS?passing&tag=NEW&dc=dc1&stale=&near=_agent",
                "health/service/orders?tag=old",
                "health/service/none",
                "health/service/orders?index=1&wait=1ms",
                "health/checks/orders",
                "health/state/any",
                "health/state/passing",
                "health/state/critical",
                "catalog/services",
                "catalog/service/orders",
                "catalog/service/orders?passing",
                "catalog/service/orders?passing=x&_=123",
                "catalog/services?tag=old",
                "health/service/orders?near=a&unknown",
                "catalog/nodes",
                "catalog/datacenters",
                "agent/self",
                "agent/services",
                "status/leader",
                "status/peers",
                "health/service/orders?dc=us",
                "health/service/orders?passing=x",
                "health/service/orders?index=x",
                "health/service/orders?wait=x",
                "health/service/",
                "nothing"
            })
    void eachFieldAndHeaderHasConsulsNameAndType(String path) throws Exception {
        HttpResponse<String> theirs = Shop.send(PORT, "GET", "/v1/" + path, "");
        HttpResponse<String> ours = Shop.send(shop.port(Api.CONSUL), "GET", "/v1/" + path, "");

        assertThat(ours.statusCode()).isEqualTo(theirs.statusCode());
        if (ours.statusCode() == 200) {
            Set<String> ourFields = fields("", JsonParser.parseString(ours.body()));
            Set<String> theirFields = fields("", JsonParser.parseString(theirs.body()));
            assertThat(ourFields).isSubsetOf(theirFields);
            assertThat(ourFields.size() > 1).as("has content").isEqualTo(theirFields.size() > 1);
            assertThat(headers(ours)).isEqualTo(headers(theirs));
        }
    }

    @Tag("release")
    @ParameterizedTest
    @CsvSource({"com.orbitz.consul, 1.5.3, com.orbitz.consul", "org.kiwiproject, 1.12.1, org.kiwiproject.consul"})
    void aJavaClientReadsTheSameAndItsCachesFollowAChange(
            String group, String version, String javaPackage, @TempDir Path directory) throws Exception {
        String classPath = ClassPaths.of("consul-client.xml", "client.group=" + group, "client.version=" + version);
        String source = Files.readString(Path.of("src/test/resources/clients/ConsulReader.java.txt"));
        Path program =
                Files.writeString(directory.resolve("ConsulReader.java"), source.replace("PACKAGE", javaPackage));
        for (int port : List.of(PORT, shop.port(Api.CONSUL))) {
            String who = port == PORT ? "consul" : "bridge";
            String service = group.replace('.', '-') + "-" + who;
            registerAtBoth(service, "a", Shop.FIRST);
            List<String> arguments = List.of("-cp", classPath, program.toString(), "http://127.0.0.1:" + port, service);
            try (ChildProcess reader =
                    Programs.start(who, ChildProcess.jvm(arguments).command())) {
                awaitLines(
                        reader,
                        "self: [dc1]",
                        "registered: [true]",
                        "leader: [true]",
                        "datacenters: [dc1]",
                        "wan: [true]",
                        "tags: [new]",
                        "catalog: [127.0.0.2]",
                        "health: [127.0.0.2]",
                        "headers: [true]",
                        "checks: [passing]",
                        "health cache: [127.0.0.2]",
                        "catalog cache: [127.0.0.2]",
                        "check cache: [%s-a]".formatted(service),
                        "node cache: [dc1]");

                registerAtBoth(service, "b", Shop.SECOND);

                awaitLines(
                        reader,
                        "health cache: [127.0.0.2, 127.0.0.3]",
                        "catalog cache: [127.0.0.2, 127.0.0.3]",
                        "check cache: [%s-a, %s-b]".formatted(service, service));
            }
        }
        shop.assertNothingRefused();
    }

    private static void registerAtBoth(String service, String suffix, String host) throws Exception {
        String id = service + "-" + suffix;
        shop.start(Instance.of(service, id, host, 80).withMetadata(Map.of("tag.0", "new")));
        String registration = REGISTRATION
                .replace("\"a\"", '"' + id + '"')
                .replace("orders", service)
                .replace(Shop.FIRST, host);
        Shop.send(PORT, "PUT", "/v1/agent/service/register", registration);
        await().atMost(Shop.LIMIT)
                .until(() -> Shop.send(PORT, "GET", "/v1/health/state/passing", "")
                        .body()
                        .contains("service:" + id));
    }

    private static void awaitLines(ChildProcess program, String... lines) {
        await().atMost(Shop.LIMIT)
                .untilAsserted(() -> assertThat(program.output().lines()).contains(lines));
    }

    /** Returns the path and type of each value. */
    private static Set<String> fields(String path, JsonElement json) {
        Set<String> all = new TreeSet<>();
        if (json.isJsonObject()) {
            all.add(path + " object");
            json.getAsJsonObject().asMap().forEach((name, it) -> all.addAll(fields(path + "." + name, it)));
        } else if (json.isJsonArray()) {
            all.add(path + " array");
            json.getAsJsonArray().forEach(it -> all.addAll(fields(path + "[]", it)));
        } else {
            all.add(path
                    + " "
                    + json.toString()
                            .replaceAll("^\".*", "text")
                            .replaceAll("^\\d+$", "number")
                            .replaceAll("true|false", "boolean"));
        }
        return all;
    }

    /** Returns Consul's headers, except those about its servers and ACLs, which we do not have. */
    private static Set<String> headers(HttpResponse<String> response) {
        Set<String> all = new TreeSet<>();
        response.headers().map().forEach((name, values) -> {
            if (name.matches("content-type|x-consul-(?!effective|default|query).*")) {
                all.add(name + values.toString().replaceAll("\\d+", "number"));
            }
        });
        return all;
    }
}
