package io.gossipdiscovery.bridge.internal.eureka;

import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.readiness.ReadinessTracker;
import io.gossipdiscovery.bridge.internal.registry.ClusterRegistrations;
import io.gossipdiscovery.bridge.internal.registry.DoubleRegistrationWarnings;
import io.gossipdiscovery.bridge.internal.registry.EurekaRegistration;
import io.gossipdiscovery.bridge.internal.registry.Registry;
import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.bridge.internal.runtime.ThreadFailureGuard;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Subscription;
import io.netty.util.concurrent.DefaultThreadFactory;

import org.slf4j.Logger;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Periodically copies the registrations of the Eureka server that the bridge is replacing. The
 * bridge can thus list the clients that still register with that server, however long the migration
 * takes.
 */
final class EurekaServerCopier {
    private static final long INTERVAL_SECONDS = 5;

    /**
     * The polling interval while waiting for the node to join, or for the copied instances to
     * appear in the catalog.
     */
    private static final long POLL_MILLIS = 20;

    private static final Logger log = BackgroundLog.getLogger(EurekaServerCopier.class);

    private final BridgeContext context;
    private final Registry registry;
    private final Predicate<List<String>> isPermitted;
    private final ReadinessTracker readiness;
    private final DoubleRegistrationWarnings doubleRegistrations;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                    new DefaultThreadFactory("gossip-bridge-copy", true));

    // The following fields are accessed only on the event loop.
    private Map<Instance.Key, Instance> before = Map.of();
    private Set<String> problems = Set.of();
    private boolean hasCopied;
    private boolean isFailing;

    EurekaServerCopier(
            BridgeContext context,
            Registry registry,
            ReadinessTracker readiness,
            DoubleRegistrationWarnings doubleRegistrations,
            Predicate<List<String>> isPermitted) {
        this.isPermitted = isPermitted;
        this.doubleRegistrations = doubleRegistrations;
        this.context = context;
        this.registry = registry;
        this.readiness = readiness;
    }

    Subscription start() {
        thread.execute(ThreadFailureGuard.task(this::read));
        return thread::shutdownNow;
    }

    private void read() {
        if (context.node().diagnostics().joinStatus().isJoining()) {
            thread.schedule(
                    ThreadFailureGuard.task(this::read), POLL_MILLIS, TimeUnit.MILLISECONDS);
            return;
        }
        thread.schedule(ThreadFailureGuard.task(this::read), INTERVAL_SECONDS, TimeUnit.SECONDS);
        List<String> failures = new ArrayList<>();
        for (EurekaServerClient server :
                context.config().copyFrom().stream().map(EurekaServerClient::new).toList()) {
            try {
                EurekaServerClient.Copy copy = server.read();
                // Wait until the event loop has applied the downloaded registrations. Otherwise,
                // further downloads would pile up in memory while the loop is busy.
                context.loop()
                        .submit(ThreadFailureGuard.task(() -> apply(server, copy)))
                        .awaitUninterruptibly();
                return;
            } catch (IOException | IllegalArgumentException e) {
                failures.add(server + " (" + e.getMessage() + ")");
            }
        }
        context.loop().execute(() -> failed(failures));
    }

    private void apply(EurekaServerClient server, EurekaServerClient.Copy copy) {
        Map<Instance.Key, Instance> copied = new HashMap<>();
        for (Instance instance : copy.instances()) {
            Optional<String> problem =
                    SiteNameValidator.problem(
                            context.node().catalog(), EurekaRegistration.unpack(instance));
            if (problem.isPresent()) {
                copy.problems().add(instance.service() + ": " + problem.get());
                continue;
            }
            try {
                registry.copy(EurekaRegistration.unpack(instance), before.get(instance.key()));
                doubleRegistrations.check(EurekaRegistration.unpack(instance));
                copied.put(instance.key(), instance);
                List<String> names = new ArrayList<>(EurekaRegistration.unpack(instance).vips());
                names.add(instance.service());
                if (!isPermitted.test(names)) {
                    copy.problems()
                            .add(
                                    instance.service()
                                            + ": no token may register this name together with its VIP addresses");
                }
            } catch (IllegalArgumentException e) {
                copy.problems().add(instance.service() + ": " + e.getMessage());
            } catch (HttpStatusException e) {
                copy.problems().add(EurekaServerClient.NO_ROOM);
            }
        }
        if (!copied.isEmpty()) { // Ignore an empty list: the server may just have restarted.
            before.keySet().stream()
                    .filter(it -> !copied.containsKey(it))
                    .forEach(registry::endCopy);
        }
        before = copied;
        if (!hasCopied || isFailing) {
            log.info(
                    "The bridge has copied {} instances from {}, and copies again every {} s",
                    copied.size(),
                    server,
                    INTERVAL_SECONDS);
        }
        if (!problems.containsAll(copy.problems())) {
            log.warn(
                    "The bridge would refuse some instances of {}. Fix them before you switch that server off: {}",
                    server,
                    copy.problems());
        }
        problems = copy.problems();
        isFailing = false;
        if (!hasCopied) {
            hasCopied = true;
            awaitCatalog();
        }
    }

    private void awaitCatalog() {
        Set<Instance.Key> listed = new HashSet<>();
        ClusterRegistrations.clients(context.node().catalog())
                .forEach(it -> listed.add(it.instance().key()));
        if (context.node().externalInstances().all().stream()
                .map(Instance::key)
                .allMatch(key -> listed.contains(key) || !before.containsKey(key))) {
            readiness.copied();
        } else if (!readiness.isReady()) {
            context.loop().schedule(this::awaitCatalog, POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void failed(List<String> failures) {
        if (!isFailing) {
            log.warn(
                    "The bridge cannot copy from {}, and keeps trying. If the old servers are switched off, remove the setting copy-from",
                    String.join(", ", failures));
        }
        isFailing = true;
    }
}
