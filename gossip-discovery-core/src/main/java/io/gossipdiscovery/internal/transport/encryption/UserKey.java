package io.gossipdiscovery.internal.transport.encryption;

import io.gossipdiscovery.internal.common.BackgroundLog;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;

/**
 * The key of loopback nodes that have none configured. Every user of a machine can reach a loopback port, so each
 * user's home has a key of its own, like Erlang's cookie.
 */
final class UserKey {
    static final String FILE_NAME = ".gossip-discovery.key";

    private static final Logger log = BackgroundLog.getLogger(UserKey.class);
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private UserKey() {}

    /** Returns the key's file, which is created if necessary, or empty if the home directory does not allow that. */
    static Optional<Path> in(String home) {
        try {
            Path file = Path.of(home, FILE_NAME).toAbsolutePath();
            if (!Files.exists(file)) {
                create(file);
            }
            return Optional.of(file);
        } catch (IOException | InvalidPathException | UnsupportedOperationException e) {
            if (!HAS_WARNED.getAndSet(true)) {
                log.warn(
                        "Cannot create a key in the home directory ({}), so gossip is not encrypted, and all users of this machine can join the cluster. To keep them out, configure a key",
                        e.toString());
            }
            return Optional.empty();
        }
    }

    /**
     * Only its owner may read a temporary file. The link publishes the complete file in one step, and, unlike a move,
     * never replaces the key of a process that has started at the same moment.
     */
    private static void create(Path file) throws IOException {
        Path draft = Files.createTempFile(file.getParent(), FILE_NAME, null);
        try {
            Files.createLink(file, Files.writeString(draft, EncryptionKey.generate() + "\n"));
            log.info("Created {}, the key with which this user's applications on this machine form a cluster", file);
        } catch (FileAlreadyExistsException e) {
            // Another process was faster, and its key applies.
        } finally {
            Files.delete(draft);
        }
    }
}
