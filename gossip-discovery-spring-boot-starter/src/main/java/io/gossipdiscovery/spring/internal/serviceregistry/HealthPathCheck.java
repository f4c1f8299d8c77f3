package io.gossipdiscovery.spring.internal.serviceregistry;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.node.StartupJoin;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Holds the start until {@code registration.health-check-path} has answered once. It does not keep checking, because
 * that would unlist busy instances, and callers notice a hang by themselves. Thread-safe.
 */
public final class HealthPathCheck implements AopInfrastructureBean {
    private static final String PROPERTY = PREFIX + ".registration.health-check-path";
    private static final Logger log = LoggerFactory.getLogger(HealthPathCheck.class);

    private final ConfigurableApplicationContext context;
    private final NodeLifecycle node;
    private final URI target;
    private volatile boolean isPending;
    private volatile Optional<String> failure = Optional.empty();

    /**
     * Creates a check that passes at once if the path is null or blank.
     *
     * @throws InvalidGossipPropertyException if the value is neither a path nor a URL
     */
    public HealthPathCheck(ConfigurableApplicationContext context, NodeLifecycle node, @Nullable String path) {
        this.context = context;
        this.node = node;
        target = parse(Objects.toString(path, "").strip());
        isPending = !target.toString().isEmpty();
    }

    private static URI parse(String value) {
        try {
            URI uri = URI.create(value);
            if (!uri.isAbsolute() || (value.matches("(?i)https?://[^@/]+(/.*)?") && uri.getHost() != null)) {
                return uri;
            }
        } catch (IllegalArgumentException e) {
            // The message below omits the value, which may contain a password.
        }
        throw new InvalidGossipPropertyException(
                PROPERTY,
                "is neither a path nor an HTTP URL without a user name",
                "Write a path such as /actuator/health, or a URL such as http://localhost:9090/actuator/health.");
    }

    /** Returns a sentence that says how the latest request has failed, or empty if the start is not waiting for one. */
    public Optional<String> failure() {
        return failure;
    }

    /**
     * Repeats the request every second until it passes.
     *
     * @param registered the address at which callers reach the instance
     * @throws org.springframework.boot.SpringApplication.AbandonedRunException if the application shuts down first, so
     *     that it does not become ready
     */
    public void await(URI registered) {
        while (isPending) {
            URI url = registered.resolve("/").resolve(target);
            // The whole cluster sees this sentence, and a query may contain a token.
            Optional<String> result = HealthRequest.send(url)
                    .map(it -> "Its health check at %s %s."
                            .formatted(url.toString().replaceFirst("\\?.*", ""), it));
            StartupJoin.abandonIf(context.isClosed() || Thread.currentThread().isInterrupted(), context);
            if (result.isPresent() && !result.equals(failure)) {
                log.warn(
                        "This application is not ready, and gets no calls. {} It keeps trying. Check the context path, the registered address, and {}.",
                        result.get(),
                        PROPERTY);
            }
            failure = result;
            node.announceCheck(PROPERTY, result);
            isPending = result.isPresent();
            LockSupport.parkNanos(isPending ? TimeUnit.SECONDS.toNanos(1) : 0);
        }
    }
}
