package io.gossipdiscovery.browser;

import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.spring.actuator.GossipEndpoint;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.InstanceDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.MemberDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves the cluster page with hundreds of members. They are copies of {@code stock-1}, because so
 * many nodes would need too much CPU time.
 */
@RestController
@RequestMapping("/large")
class LargeClusterController {
    static final int COPIES = 498;
    private static final int SERVICES = 100;

    private final GossipEndpoint endpoint;

    LargeClusterController(GossipEndpoint endpoint) {
        this.endpoint = endpoint;
    }

    @GetMapping(produces = "text/html;charset=UTF-8")
    String page() {
        return endpoint.page();
    }

    /** Serves the page with an answer that a {@code ResponseBodyAdvice} might have wrapped. */
    @GetMapping(path = "/wrapped", produces = "text/html;charset=UTF-8")
    String wrappedPage() {
        return endpoint.page();
    }

    @GetMapping(path = "/wrapped", produces = "application/json")
    Map<String, Object> wrapped() {
        return Map.of("data", Objects.requireNonNull(endpoint.report(null, null, true)));
    }

    @GetMapping(produces = "application/json")
    @Nullable
    ClusterDescriptor report(
            @RequestParam(required = false) @Nullable String version,
            @RequestParam(required = false) @Nullable Boolean diagnosis) {
        ClusterDescriptor real = (ClusterDescriptor) endpoint.report(version, null, diagnosis);
        if (real == null) {
            return null;
        }
        List<MemberDescriptor> members = real.members();
        Map<String, List<InstanceDescriptor>> services = real.services();
        if (members != null && services != null) { // otherwise, nothing has changed
            members = new ArrayList<>(members);
            services = new TreeMap<>(services);
            MemberDescriptor member = members.get(1);
            InstanceDescriptor instance = services.get("stock").get(0);
            for (int i = 0; i < COPIES; i++) {
                String service = "service-" + i % SERVICES;
                String name = service + "-" + i / SERVICES;
                String host = "10.9." + i % SERVICES + "." + i / SERVICES;
                members.add(copy(member, name, host + ":7946", service));
                services.computeIfAbsent(service, it -> new ArrayList<>()).add(copy(instance, name, host));
            }
        }
        return new ClusterDescriptor(
                real.time(),
                real.version(),
                real.cluster(),
                real.self(),
                real.problems(),
                members,
                services,
                real.absent(),
                real.ended(),
                real.events(),
                real.counters(),
                real.calls(),
                null,
                real.diagnosis(),
                withCopies(real.callGraph()),
                real.pauseMillis());
    }

    /** Gives each copied service the calls to the first real one. */
    private static @Nullable CallGraph withCopies(@Nullable CallGraph real) {
        if (real == null || real.services().isEmpty()) {
            return real;
        }
        List<CallGraph.ServiceMetrics> services = new ArrayList<>(real.services());
        CallGraph.ServiceMetrics first = services.get(0);
        for (int i = 0; i < SERVICES; i++) {
            services.add(new CallGraph.ServiceMetrics(
                    "service-" + i,
                    first.source(),
                    false,
                    first.lastMinute(),
                    first.completeSince(),
                    first.chart(),
                    List.of(),
                    List.of()));
        }
        return new CallGraph(
                real.time(),
                real.members() + COPIES,
                real.asked(),
                real.missing(),
                real.since(),
                real.edges(),
                services,
                real.uncounted());
    }

    /** Serves the page as an application with a strict policy does. */
    @GetMapping(path = "/strict", produces = "text/html;charset=UTF-8")
    ResponseEntity<String> strictPage() {
        return ResponseEntity.ok()
                .header("Content-Security-Policy", "default-src 'self'")
                .body(endpoint.page());
    }

    /** Explains {@code stock-1} instead of its copy. */
    @GetMapping("/members/{member}")
    @Nullable
    Object explain(@PathVariable String member) {
        return endpoint.explain("members", "stock-1");
    }

    private static MemberDescriptor copy(MemberDescriptor member, String name, String address, String service) {
        return new MemberDescriptor(
                name,
                address,
                address + "#1",
                member.status(),
                member.started(),
                member.since(),
                member.labels(),
                List.of(service),
                null,
                null,
                member.evidence(),
                member.reporters(),
                member.deadAt(),
                member.agrees());
    }

    private static InstanceDescriptor copy(InstanceDescriptor instance, String id, String host) {
        return new InstanceDescriptor(
                id,
                host,
                instance.port(),
                instance.secure(),
                instance.version(),
                instance.metadata(),
                host + ":7946",
                instance.state(),
                instance.since(),
                instance.callable(),
                instance.reason(),
                instance.override(),
                instance.ejection(),
                null);
    }
}
