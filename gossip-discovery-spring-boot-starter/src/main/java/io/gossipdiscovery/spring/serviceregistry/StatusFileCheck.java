package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.TextFile;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps this application out of service unless the file named by {@code registration.status-file}
 * contains {@code UP}. If the file becomes unreadable, its last content still applies.
 */
final class StatusFileCheck extends StatusCheck {

    private static final String PROPERTY = PREFIX + ".registration.status-file";

    private static final String FIX =
            "Write UP into the file for an instance that gets calls, and anything else for one that is out of service.";

    private static final Logger log = BackgroundLog.getLogger(StatusFileCheck.class);

    private final String location;
    private final TextFile file;
    private volatile InstanceStatus last = InstanceStatus.OUT_OF_SERVICE;
    private volatile boolean isFailing;

    /** Creates a check that does nothing if the file is null or blank. */
    StatusFileCheck(GossipAutoServiceRegistration registration, @Nullable String file) {
        super(registration, "status file " + file, Duration.ofSeconds(1));
        location = Objects.toString(file, "");
        this.file = new TextFile(location, "the status file");
    }

    @Override
    protected boolean prepare() {
        if (location.isBlank()) {
            return false;
        }
        try {
            last = read();
            return true;
        } catch (IllegalArgumentException e) {
            throw new InvalidGossipPropertyException(PROPERTY, "is '" + location + "'. " + e.getMessage(), FIX);
        }
    }

    @Override
    protected Optional<InstanceStatus> check() {
        try {
            last = read();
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

    private InstanceStatus read() {
        return file.read().strip().equalsIgnoreCase("UP") ? InstanceStatus.UP : InstanceStatus.OUT_OF_SERVICE;
    }
}
