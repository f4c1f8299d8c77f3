package io.gossipdiscovery.internal.common;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Reads a file of keys, tokens or certificates. Error messages omit both the contents and the name
 * of the file, because a user may have configured the secret itself as the file name by mistake.
 * All methods block.
 */
public final class SecretFile {

    private static final Logger log = BackgroundLog.getLogger(SecretFile.class);

    /** The maximum size of a file in bytes. A larger one is an error. */
    private static final int MAX_BYTES = 1 << 20;

    /**
     * The files about which this process has warned. Several parts of it may read the same file.
     */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private final String name;
    private final String description;
    private final Function<String, IllegalArgumentException> error;

    /**
     * Creates a reader for one file.
     *
     * @param description how error messages refer to the file, including the setting that
     *     configures it
     * @param error creates the exception to throw from an error message
     */
    public SecretFile(String name, String description, Function<String, IllegalArgumentException> error) {
        this.name = name;
        this.description = description;
        this.error = error;
    }

    /**
     * Returns the present contents.
     *
     * @throws IllegalArgumentException if the file cannot be read or is too large
     */
    public String read() {
        try (InputStream in = Files.newInputStream(Path.of(name))) {
            byte[] bytes = in.readNBytes(MAX_BYTES);
            if (in.read() >= 0) {
                throw error.apply("Cannot read " + description + ", because it has more than 1 MiB. Correct its name.");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException | InvalidPathException e) {
            throw error.apply("Cannot read %s (%s). Create it, or correct its name."
                    .formatted(description, e.getClass().getSimpleName()));
        }
    }

    /**
     * Does the same as {@link #read}, and warns once if all users of the machine may read the file.
     */
    public String readPrivate() {
        String contents = read();
        if (isReadableByAll() && !isKubernetesVolume() && WARNED.add(name)) {
            log.warn(
                    "All users of this machine may read {}. Use chmod o-r. On Kubernetes, set the defaultMode of its volume",
                    error.apply(description).getMessage());
        }
        return contents;
    }

    /**
     * Only the containers that mount a Secret can see its files, whatever their mode. Kubernetes
     * puts the link {@code ..data} into each such volume.
     */
    private boolean isKubernetesVolume() {
        return Files.isSymbolicLink(Path.of(name).resolveSibling("..data"));
    }

    private boolean isReadableByAll() {
        try {
            return Files.getPosixFilePermissions(Path.of(name)).contains(PosixFilePermission.OTHERS_READ);
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }
}
