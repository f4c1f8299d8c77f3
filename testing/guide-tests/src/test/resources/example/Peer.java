package example;

import io.gossipdiscovery.spring.events.GossipEvents;
import io.gossipdiscovery.spring.events.QueryHandler;
import io.gossipdiscovery.spring.node.GossipNode;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.jackson.RemoteApplicationEventScan;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** The application of BootLinesIT. It compiles with Spring Boot 3 and 4. */
@SpringBootApplication
@RemoteApplicationEventScan
@RestController
public class Peer {
    private final Set<String> received = new ConcurrentSkipListSet<>();
    private final ApplicationContext context;
    private final String name;

    Peer(ApplicationContext context) {
        this.context = context;
        name = context.getEnvironment().getRequiredProperty("spring.application.name");
    }

    public static void main(String[] args) {
        SpringApplication.run(Peer.class, args);
    }

    public record Shipment(
            String sender,
            ZonedDateTime due,
            Instant packed,
            Date ordered,
            Duration delay,
            Month month,
            Optional<String> note,
            Map<LocalDate, BigDecimal> prices) {

        static Shipment of(String sender) {
            return new Shipment(
                    sender,
                    ZonedDateTime.parse("2030-01-02T03:04:05+01:00[Europe/Paris]"),
                    Instant.ofEpochSecond(1, 2),
                    new Date(3),
                    Duration.ofMillis(1500),
                    Month.MAY,
                    Optional.of("fragile"),
                    Map.of(LocalDate.of(2030, 1, 2), new BigDecimal("1.50")));
        }

        /** Returns the sender if all values have arrived unchanged, or else all values. */
        String check() {
            return equals(of(sender)) ? sender : toString();
        }
    }

    public static class Shipped extends RemoteApplicationEvent {
        public Shipment shipment;

        Shipped() {}

        Shipped(String origin, Shipment shipment) {
            super(shipment, origin, () -> "**");
            this.shipment = shipment;
        }
    }

    @Bean
    @LoadBalanced
    RestClient.Builder client() {
        return RestClient.builder();
    }

    @Bean
    QueryHandler<Shipment> answer() {
        return new QueryHandler<>(
                Shipment.class,
                asked -> asked.check().equals(asked.sender()) ? Shipment.of(name) : asked);
    }

    @EventListener
    void on(Shipment shipment) {
        received.add("event of " + shipment.check());
    }

    @EventListener
    void on(Shipped event) {
        received.add("bus event of " + event.shipment.check());
    }

    @GetMapping("/address")
    String address() {
        return context.getBean(GossipNode.class).discovery().self().address().toString();
    }

    @GetMapping("/version")
    String version() {
        return SpringBootVersion.getVersion();
    }

    @GetMapping("/call")
    String call(String service) {
        return client().build().get().uri("http://" + service + "/version").retrieve().body(String.class);
    }

    @GetMapping("/publish")
    void publish() {
        context.getBean(GossipEvents.class).publish(Shipment.of(name));
        String origin = context.getBean(ServiceMatcher.class).getBusId();
        context.publishEvent(new Shipped(origin, Shipment.of(name)));
    }

    @GetMapping("/received")
    String received() {
        return received.toString();
    }

    @GetMapping("/ask")
    String query() {
        return context.getBean(GossipEvents.class)
                .query(Shipment.of(name), Shipment.class, Duration.ofMinutes(1))
                .join()
                .responses()
                .values()
                .stream()
                .map(answer -> "answer of " + answer.check())
                .sorted()
                .toList()
                .toString();
    }
}
