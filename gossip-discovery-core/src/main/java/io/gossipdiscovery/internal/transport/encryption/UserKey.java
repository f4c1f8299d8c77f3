package io.gossipdiscovery.internal.transport.encryption;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SettingName;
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

    /** Applies if there is no file. Only the applications of this JVM have it. */
    static final String OF_JVM = EncryptionKey.generate();

    private static final Logger log = BackgroundLog.getLogger(UserKey.class);
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private UserKey() {}

    /** Returns the key's file, which is created if necessary, or empty if the home directory does not allow that. */
    static Optional<Path> in(String home, NodeConfig config) {
        try {
            Path file = Path.of(home, FILE_NAME).toAbsolutePath();
            if (!Files.exists(file)) {
                create(file);
            }
            return Optional.of(file);
        } catch (IOException | InvalidPathException | UnsupportedOperationException e) {
            if (!HAS_WARNED.getAndSet(true)) {
                log.warn(
                        "Cannot create a key in the home directory ({}), so this JVM uses a key of its own, and meets no other application. To share a cluster, set the same {} in all applications. To let all users of this machine join, use {} in all",
                        e.toString(),
                        config.name(SettingName.KEY),
                        config.name(SettingName.NO_ENCRYPTION));
            }
            return Optional.empty();
        }
    }

    /**
     * Only its owner may read a temporary file. The link publishes the complete file in one step, and, unlike a move,
     * never replaces the key of a process that has started at the same moment.
     */
    static void create(Path file) throws IOException {
        Path draft = Files.createTempFile(file.getParent(), FILE_NAME, null);
        try {
            Files.writeString(draft, EncryptionKey.generate() + "\n");
            try {
                Files.createLink(file, draft);
            } catch (IOException | UnsupportedOperationException e) {
                Files.move(draft, file); // the file system may have no hard links
            }
            log.info("Created {}, the key with which this user's applications on this machine form a cluster", file);
        } catch (FileAlreadyExistsException e) {
            // Another process was faster, and its key applies.
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
