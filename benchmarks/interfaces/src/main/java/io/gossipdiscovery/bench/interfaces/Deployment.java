package io.gossipdiscovery.bench.interfaces;

import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.processes.ChildProcess;
import io.grpc.Server;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.springframework.util.Assert;

/** One application in a process of its own, with the stand-ins and Eureka's registry around it. */
final class Deployment implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(60);

    final Shape shape;
    final Setup setup;
    final StandIns standIns;
    final long startNanos;
    final long startBytes = CommandLines.loopbackBytes();

    private final HttpServer eureka;
    private final HttpServer instances = HttpServer.create(new InetSocketAddress(Shape.HTTP_PORT), 0);
    private final Server grpc = Echo.server();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private final ChildProcess application;

    Deployment(Shape shape, Setup setup) throws IOException {
        this.shape = shape;
        this.setup = setup;
        standIns = new StandIns(shape, setup);
        eureka = EurekaRegistry.start(shape);
        instances.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        instances.start();
        startNanos = System.nanoTime();
        application = ChildProcess.start(command(), line -> {
            if (line.startsWith(Application.ANSWER)) {
                answers.add(line);
            } else {
                System.out.println("    " + line.substring(0, Math.min(line.length(), 300)));
            }
        });
    }

    private List<String> command() {
        // By default, this collector leaves dead objects in place, which would count as used heap.
        List<String> command = new ArrayList<>(
                List.of(ChildProcess.java(), "-Xms1g", "-Xmx1g", "-XX:+UseSerialGC", "-XX:MarkSweepDeadRatio=0"));
        Stream.of(System.getProperty("bench.jvm", "").split(" "))
                .filter(it -> !it.isEmpty())
                .forEach(command::add);
        command.addAll(List.of("-cp", setup.classPath(), Application.class.getName()));
        Stream.of(
                        "spring.application.name=measured",
                        "spring.main.banner-mode=off",
                        "logging.level.root=error",
                        "logging.level.io.gossipdiscovery=warn",
                        "server.port=" + Application.PORT,
                        // Eureka's client brings Apache's, and all setups must use the same one.
                        "spring.http.clients.imperative.factory=jdk",
                        "management.endpoints.web.exposure.include=health,prometheus,gossip",
                        "management.endpoint.health.show-details=always",
                        "gossip.discovery.preset=lan",
                        "gossip.discovery.bind.port=" + StandIns.APPLICATION.port(),
                        "gossip.discovery.seeds=" + Shape.addressOf(0),
                        "gossip.discovery.security.key=" + StandIns.KEY,
                        "gossip.discovery.event-types=" + Application.Notice.class.getName(),
                        "gossip.discovery.load-balancer.enabled=" + (setup == Setup.CALLS))
                .forEach(it -> command.add("--" + it));
        if (setup == Setup.EUREKA || setup == Setup.MIGRATION) {
            command.add("--eureka.client.service-url.defaultZone=http://127.0.0.1:" + EurekaRegistry.PORT + "/eureka");
            command.add("--eureka.client.register-with-eureka=false");
            command.add("--gossip.discovery.registration.enabled=true");
        }
        return command;
    }

    /** Runs a command of the {@link Application}. */
    Cost ask(String command) throws InterruptedException {
        application.send(command);
        String answer = null;
        for (int second = 0; answer == null; second++) {
            Assert.state(application.isAlive() && second < 2 * LIMIT.toSeconds(), "No answer to " + command);
            answer = answers.poll(1, TimeUnit.SECONDS);
        }
        String[] numbers = answer.split(" ", -1);
        return new Cost(Double.parseDouble(numbers[1]), Double.parseDouble(numbers[2]));
    }

    interface Action {
        void run() throws Exception;
    }

    /** Returns what the threads of the application spend during an action. */
    Cost costOf(Action action) throws Exception {
        Cost before = ask("usage");
        action.run();
        return ask("usage").minus(before);
    }

    /** Waits until the application lists the instances of all stand-ins. */
    void awaitAll() throws InterruptedException {
        long end = System.nanoTime() + LIMIT.toNanos();
        for (double known = ask("count").bytes();
                known < shape.members();
                known = ask("count").bytes()) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("The application lists only " + known + " instances");
            }
            Thread.sleep(500);
        }
    }

    byte[] get(String endpoint) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + Application.PORT + "/actuator/" + endpoint);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .header("Accept", endpoint.equals("prometheus") ? "text/plain" : "application/json")
                .timeout(LIMIT)
                .build();
        HttpResponse<byte[]> response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
        if (response.statusCode() != 200) {
            throw new IOException(uri + " has the status " + response.statusCode());
        }
        return response.body();
    }

    void stop() {
        application.end();
    }

    @Override
    public void close() throws IOException {
        application.close();
        standIns.close();
        eureka.stop(0);
        instances.stop(0);
        // The next deployment needs the port.
        while (!grpc.shutdownNow().isTerminated()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }
}
