package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.internal.properties.FileProperty;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.util.StringUtils;

/**
 * Keeps this application out of service unless the file named by {@code registration.status-file}
 * contains {@code UP}. If the file becomes unreadable, its last content still applies.
 */
final class StatusFileCheck extends StatusCheck {

    private static final String PROPERTY = PREFIX + ".registration.status-file";

    private static final String FIX =
            "Write UP into the file for an instance that gets calls, and anything else for one that is out of service.";

    /** The number of bytes that are read. The rest of the file is ignored. */
    private static final int MAX_BYTES = 256;

    private static final Logger log = BackgroundLog.getLogger(StatusFileCheck.class);

    private final @Nullable String file;
    private volatile InstanceStatus last = InstanceStatus.OUT_OF_SERVICE;
    private volatile boolean isFailing;

    /** Creates a check that does nothing if the file is null or blank. */
    StatusFileCheck(GossipAutoServiceRegistration registration, @Nullable String file) {
        super(registration, "status file " + file, Duration.ofSeconds(1));
        this.file = file == null ? null : FileProperty.toPath(PROPERTY, file);
    }

    @Override
    protected boolean prepare() {
        if (!StringUtils.hasText(file)) {
            return false;
        }
        try {
            last = read();
            return true;
        } catch (IOException e) {
            throw new InvalidGossipPropertyException(PROPERTY, "is '" + file + "', which cannot be used: " + e, FIX);
        }
    }

    @Override
    protected Optional<InstanceStatus> check() {
        try {
            last = read();
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing && !Thread.currentThread().isInterrupted()) {
                log.warn(
                        "The file {} ({}) cannot be used, so its last content {} still applies: {}. {}",
                        file,
                        PROPERTY,
                        last,
                        e.toString(),
                        FIX);
            }
            isFailing = true;
        }
        return Optional.of(last);
    }

    private InstanceStatus read() throws IOException {
        try (InputStream in = Files.newInputStream(Path.of(String.valueOf(file)))) {
            String text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
            return text.strip().equalsIgnoreCase("UP") ? InstanceStatus.UP : InstanceStatus.OUT_OF_SERVICE;
        }
    }
}
