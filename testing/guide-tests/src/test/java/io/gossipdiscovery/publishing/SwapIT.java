package io.gossipdiscovery.publishing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.network.GuideBlocks;
import io.gossipdiscovery.processes.Build;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Builds the same applications with the client of Eureka or Consul, and with the dependencies that the
 * guide puts in its place. It compares what Spring makes of them, also with gossip switched off.
 */
@ExtendWith(Release.Shared.class)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("publishing")
class SwapIT {
    private static final Map<Integer, String> BOOT =
            Map.of(3, Build.property("boot3.spring-boot.version"), 4, Build.property("spring-boot.version"));
    private static final Map<Integer, String> CLOUD =
            Map.of(3, Build.property("boot3.spring-cloud.version"), 4, Build.property("spring-cloud.version"));

    /** The facts that may differ, apart from those about the two registries themselves. */
    private static final List<String> ACCEPTED = List.of(
            // Eureka's client brought these libraries, as the guide says.
            "lost configuration .*(Jackson2|Gson).*",
            // The starter brings Netty. This configuration only sets its leak detection.
            "gained configuration .*NettyAutoConfiguration",
            // The starter brings its own cache.
            "lost configuration .*LoadBalancerCacheAutoConfiguration.*");

    private static final GuideBlocks GUIDE = new GuideBlocks(SwapIT.class);

    private static Path projects;
    private static HttpServer echo;

    /** Each kind of application answers /call by sending a request to the echo server. */
    enum Kind {
        MVC("spring-boot-starter-web", """
            @GetMapping("/call") String call() {
                return beans.getBean(org.springframework.web.client.RestClient.Builder.class).build()
                        .post().uri(echo).body(Swapped.BODY).retrieve().body(String.class);
            }"""),
        WEBFLUX("spring-boot-starter-webflux", """
            @GetMapping("/call") reactor.core.publisher.Mono<String> call() {
                return beans.getBean(org.springframework.web.reactive.function.client.WebClient.Builder.class).build()
                        .post().uri(echo).bodyValue(Swapped.BODY).retrieve().bodyToMono(String.class);
            }"""),
        FEIGN("spring-boot-starter-web spring-cloud-starter-openfeign", """
            @org.springframework.cloud.openfeign.EnableFeignClients
            @org.springframework.context.annotation.Configuration static class Clients {}
            @org.springframework.cloud.openfeign.FeignClient("echo")
            interface Echo { @PostMapping("/") String send(@RequestBody Object body); }
            @GetMapping("/call") String call() { return beans.getBean(Echo.class).send(Swapped.BODY); }"""),
        WEBFLUX_GATEWAY("spring-cloud-starter-gateway-server-webflux", ""),
        MVC_GATEWAY("spring-cloud-starter-gateway-server-webmvc", "");

        final String artifacts;
        final String code;

        Kind(String artifacts, String code) {
            this.artifacts = artifacts;
            this.code = code;
        }

        /** Spring Boot 4 has a separate starter for each HTTP client. */
        String clientOfBoot4() {
            return switch (this) {
                case MVC -> dependencies("spring-boot-starter-restclient");
                case WEBFLUX -> dependencies("spring-boot-starter-webclient");
                default -> "";
            };
        }
    }

    static Stream<Arguments> applications() {
        return Stream.of(4, 3).flatMap(boot -> Stream.of(Kind.values()).map(kind -> Arguments.of(kind, boot)));
    }

    @BeforeAll
    static void build(Release release) throws IOException {
        projects = release.workspace.folder.resolve("swap");
        String starter = GUIDE.block("gossip-discovery-spring-boot-starter")
                .text()
                .replaceFirst("<version>.*<", "<version>" + Release.VERSION + "<");
        String recipe = starter + GUIDE.block("httpclient5").text();
        for (int boot : BOOT.keySet()) {
            for (Kind kind : Kind.values()) {
                String client = boot == 3 ? "" : kind.clientOfBoot4();
                write(
                        release,
                        kind,
                        boot,
                        "before",
                        client + dependencies("spring-cloud-starter-netflix-eureka-client"));
                write(
                        release,
                        kind,
                        boot,
                        "after",
                        client + (boot == 3 ? recipe.replace("spring-boot-starter", "spring-boot3-starter") : recipe));
            }
        }
        // These two declare no HTTP client, because Consul's starter brings one.
        write(release, Kind.MVC, 4, "with-consul", dependencies("spring-cloud-starter-consul-discovery"));
        write(
                release,
                Kind.MVC,
                4,
                "without-consul",
                starter + GUIDE.block("validation").text());
        write(release, Kind.MVC, 4, "consul-config", starter + dependencies("spring-cloud-starter-consul-config"));
        String modules = Stream.of(projects.toFile().list())
                .sorted()
                .map(it -> "<module>" + it + "</module>")
                .collect(Collectors.joining());
        Workspace.write(
                projects.resolve("pom.xml"),
                "<project><modelVersion>4.0.0</modelVersion><groupId>com.example</groupId><artifactId>all</artifactId><version>1</version><packaging>pom</packaging><modules>"
                        + modules
                        + "</modules></project>");
        release.workspace.maven(projects, List.of(), "package").assertSuccess();

        echo = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        echo.createContext("/", SwapIT::describeRequest);
        echo.start();
    }

    @AfterAll
    static void stop() {
        echo.stop(0);
    }

    @ParameterizedTest(name = "{0} on Spring Boot {1}")
    @MethodSource("applications")
    void anApplicationDoesWhatItDidBeforeAlsoWithGossipSwitchedOff(Kind kind, int boot) throws Exception {
        List<String> before = facts(
                project(kind, boot, "before"),
                "--eureka.client.register-with-eureka=false",
                "--eureka.client.fetch-registry=false");
        List<String> after =
                facts(project(kind, boot, "after"), "--gossip.discovery.bind.port=0", "--gossip.discovery.seeds=");
        List<String> off = facts(
                project(kind, boot, "after"),
                "--gossip.discovery.enabled=false",
                "--gossip.discovery.load-balancer.fallback=http://{service}");

        for (String part : List.of("configuration ", "converter ", "endpoint ", "sent ")) {
            assertThat(before).anyMatch(it -> it.startsWith(part));
        }
        SoftAssertions.assertSoftly(softly -> {
            softly.assertThat(differences(before, after)).as("after the swap").isEmpty();
            softly.assertThat(differences(before, off))
                    .as("switched off")
                    .allMatch(it -> it.matches("lost (endpoint serviceregistry|.*ServiceRegistryEndpoint.*)"));
        });
    }

    @Test
    void anApplicationFromConsulKeepsItsValidationAndItsHttpClient() throws Exception {
        List<String> before = facts(
                project(Kind.MVC, 4, "with-consul"),
                "--spring.cloud.consul.discovery.register=false",
                "--spring.cloud.consul.discovery.catalog-services-watch.enabled=false");
        List<String> after = facts(
                project(Kind.MVC, 4, "without-consul"), "--gossip.discovery.bind.port=0", "--gossip.discovery.seeds=");

        assertThat(before)
                .anyMatch(it -> it.endsWith(".ValidationAutoConfiguration"))
                .anyMatch(it -> it.startsWith("sent "));
        assertThat(differences(before, after)).isEmpty();
    }

    @Test
    void anOutageOfConsulTakesAnInstanceOutOnlyIfItsIndicatorIsInTheHealthGroup() throws Exception {
        String allIndicators = GUIDE.block("health-group").text();
        String withoutConsul = allIndicators + GUIDE.block("exclude: consul").text();

        awaitStatusWhileConsulIsDown(allIndicators, "DOWN");
        awaitStatusWhileConsulIsDown(withoutConsul, "UP");
    }

    private static void awaitStatusWhileConsulIsDown(String yaml, String status) throws Exception {
        Path project = project(Kind.MVC, 4, "consul-config");
        Path properties = Files.writeString(project.resolve("health.yaml"), yaml);
        try (Program program = new Program(
                project,
                "--spring.config.additional-location=" + properties.toUri(),
                "--spring.config.import=optional:consul:127.0.0.1:1",
                "--spring.application.name=shop",
                "--echo=none",
                "--gossip.discovery.bind.port=0",
                "--gossip.discovery.seeds=",
                "--management.endpoints.web.exposure.include=health,serviceregistry")) {
            await().atMost(Program.LIMIT)
                    .untilAsserted(() ->
                            assertThat(program.get("/actuator/serviceregistry")).contains(status));
        }
    }

    @Test
    void theTrainingRunOfTheGuideNeedsNoKeyFile(Release release) throws IOException {
        Path image = Files.createDirectory(projects.resolve("image"));
        Files.copy(project(Kind.MVC, 4, "after").resolve("target/application.jar"), image.resolve("app.jar"));
        Files.writeString(
                image.resolve("application.yaml"),
                GUIDE.block("key-file").text() + "spring.application.name: shop\necho: none\n");
        String commands = GUIDE.block("ArchiveClassesAtExit").text();

        release.workspace.shell(image, commands).assertSuccess();

        assertThat(image.resolve("app/app.jsa")).isNotEmptyFile();
        assertThat(release.workspace
                        .shell(image, "java -Dspring.context.exit=onRefresh -jar app/app.jar")
                        .assertFailure())
                .contains("key-file");
    }

    private static List<String> differences(List<String> before, List<String> after) {
        return Stream.concat(
                        before.stream().filter(it -> !after.contains(it)).map(it -> "lost " + it),
                        after.stream().filter(it -> !before.contains(it)).map(it -> "gained " + it))
                .filter(it -> !it.matches("(?i)\\w+ (configuration|endpoint) .*(eureka|consul|gossip).*"))
                .filter(it -> ACCEPTED.stream().noneMatch(it::matches))
                .toList();
    }

    private static List<String> facts(Path project, String... ofRegistry) throws Exception {
        String url = "http://127.0.0.1:" + echo.getAddress().getPort();
        List<String> arguments = new ArrayList<>(List.of(ofRegistry));
        arguments.addAll(List.of(
                "--spring.application.name=shop",
                "--echo=" + url,
                "--spring.cloud.discovery.client.simple.instances.echo[0].uri=" + url,
                "--management.endpoints.web.exposure.include=*",
                "--management.endpoint.gateway.access=read-only"));
        for (String gateway : List.of("webflux", "webmvc")) {
            String route = "--spring.cloud.gateway.server." + gateway + ".routes[0].";
            arguments.addAll(List.of(
                    route + "id=written",
                    route + "uri=lb://echo",
                    route + "predicates[0]=Path=/call",
                    route + "filters[0]=AddRequestHeader=X-Filter,ran"));
        }
        try (Program program = new Program(project, arguments.toArray(String[]::new))) {
            List<String> facts = new ArrayList<>(program.get("/facts").lines().toList());
            program.get("/call").lines().forEach(it -> facts.add("sent " + it.replaceAll(":\\d{4,5}|port: \\d+", "")));
            JsonMapper json = new JsonMapper();
            json.readTree(program.get("/actuator"))
                    .get("_links")
                    .propertyNames()
                    .forEach(it -> facts.add("endpoint " + it));
            if (facts.contains("endpoint gateway")) {
                json.readTree(program.get("/actuator/gateway/routes"))
                        .forEach(it -> facts.add("route " + it.toString().replaceAll("\\$\\$Lambda\\S+", "")));
            }
            return facts;
        }
    }

    /** Answers with a line for each header of the request, and one for its body. */
    private static void describeRequest(HttpExchange exchange) throws IOException {
        StringBuilder text = new StringBuilder();
        exchange.getRequestHeaders()
                .forEach((name, values) -> text.append(name + ": " + String.join(",", values) + "\n"));
        text.append("body " + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        byte[] bytes = text.toString().getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain");
        exchange.sendResponseHeaders(200, bytes.length);
        try (exchange) {
            exchange.getResponseBody().write(bytes);
        }
    }

    private static Path project(Kind kind, int boot, String time) {
        return projects.resolve(kind + "-" + boot + "-" + time);
    }

    private static void write(Release release, Kind kind, int boot, String time, String registry) throws IOException {
        Path project = project(kind, boot, time);
        release.writePom(project, BOOT.get(boot), """
                <dependencyManagement><dependencies><dependency>
                    <groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-dependencies</artifactId>
                    <version>%s</version><type>pom</type><scope>import</scope>
                </dependency></dependencies></dependencyManagement>
                <dependencies>%s%s</dependencies>
                """.formatted(
                        CLOUD.get(boot), dependencies("spring-boot-starter-actuator " + kind.artifacts), registry));
        Path sources = project.resolve("src/main/java/example");
        Workspace.write(
                sources.resolve("Swapped.java"), Files.readString(Path.of("src/test/resources/example/Swapped.java")));
        Workspace.write(sources.resolve("Caller.java"), """
                package example;
                import org.springframework.beans.factory.annotation.*;
                import org.springframework.web.bind.annotation.*;
                @RestController class Caller {
                    @Autowired org.springframework.beans.factory.BeanFactory beans;
                    @Value("${echo}") String echo;
                    %s
                }
                """.formatted(kind.code));
    }

    private static String dependencies(String artifacts) {
        return Stream.of(artifacts.split(" "))
                .map(it ->
                        "<dependency><groupId>org.springframework.%s</groupId><artifactId>%s</artifactId></dependency>"
                                .formatted(it.split("-")[1], it))
                .collect(Collectors.joining());
    }
}
