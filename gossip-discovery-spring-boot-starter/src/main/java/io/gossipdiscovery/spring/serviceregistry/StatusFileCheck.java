package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.DaemonThreads;
import io.gossipdiscovery.internal.common.TextFile;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps this application out of service unless the file named by {@code registration.status-file}
 * contains {@code UP}. If the file becomes unreadable or its file system hangs, its last content still applies.
 */
final class StatusFileCheck extends StatusCheck {

    private static final String PROPERTY = PREFIX + ".registration.status-file";

    private static final String FIX =
            "Write UP into the file for an instance that gets calls, and anything else for one that is out of service.";

    private static final String EMPTY = "Its status file is empty.";

    /** A read gives up before the check's own timeout, because checks that keep timing out make the instance DOWN. */
    private static final int READ_SECONDS = HealthStatusTracker.TIMEOUT_SECONDS - 1;

    /** The first read may have to wait for a mount. At this limit, the start fails. */
    private static final int FIRST_READ_SECONDS = 15;

    private static final Logger log = BackgroundLog.getLogger(StatusFileCheck.class);

    private final String location;
    private final TextFile file;
    private final NodeLifecycle node;
    private final ExecutorService readers =
            DaemonThreads.withoutQueue(DaemonThreads.factory("gossip-status-file"), MAX_HANGING);
    private volatile InstanceStatus last = InstanceStatus.OUT_OF_SERVICE;
    private volatile boolean isFailing;
    private volatile boolean isEmpty;

    /** Creates a check that does nothing if the file is null or blank. */
    StatusFileCheck(GossipAutoServiceRegistration registration, NodeLifecycle node, @Nullable String file) {
        super(registration, "status file " + file, Duration.ofSeconds(1));
        this.node = node;
        location = Objects.toString(file, "");
        this.file = new TextFile(location, "the status file");
    }

    @Override
    protected boolean prepare() {
        if (location.isBlank()) {
            return false;
        }
        try {
            last = statusOf(read(FIRST_READ_SECONDS));
            return true;
        } catch (IllegalArgumentException e) {
            throw new InvalidGossipPropertyException(PROPERTY, "is '" + location + "'. " + e.getMessage(), FIX);
        }
    }

    @Override
    protected Optional<InstanceStatus> check() {
        try {
            last = statusOf(read(READ_SECONDS));
            isFailing = false;
        } catch (IllegalArgumentException e) {
            // Invalid content takes the instance out of service. A missing file keeps the last status, because it
            // may be in the middle of an update.
            last = e instanceof TextFile.InvalidContentException ? InstanceStatus.OUT_OF_SERVICE : last;
            if (!isFailing && !Thread.currentThread().isInterrupted()) {
                log.warn(
                        "The file {} ({}) cannot be used, so the status {} applies. {} {}",
                        location,
                        PROPERTY,
                        last,
                        e.getMessage(),
                        FIX);
            }
            isFailing = true;
        }
        return Optional.of(last);
    }

    /**
     * An empty file means out of service, because that is what a missing pod label produces. A write to a full disk
     * also leaves the file empty, so this case is logged and announced.
     */
    private InstanceStatus statusOf(String text) {
        if (text.isEmpty() && !isEmpty) {
            log.warn("The file {} ({}) is empty, so this instance is out of service. {}", location, PROPERTY, FIX);
        }
        isEmpty = text.isEmpty();
        node.announceCheck(PROPERTY, isEmpty ? Optional.of(EMPTY) : Optional.empty());
        return text.equalsIgnoreCase("UP") ? InstanceStatus.UP : InstanceStatus.OUT_OF_SERVICE;
    }

    private String read(int seconds) {
        try {
            return readers.submit(file::read).get(seconds, TimeUnit.SECONDS).strip();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IllegalArgumentException it ? it : new IllegalArgumentException(e);
        } catch (TimeoutException e) {
            throw new IllegalArgumentException(
                    "Reading it takes more than " + seconds + " s. Check its file system.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalArgumentException(e);
        }
    }
}
