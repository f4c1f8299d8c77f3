package io.gossipdiscovery.internal.common;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serial;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/**
 * Reads a file of keys, tokens, certificates, seeds or a status, as UTF-8. Error messages omit both the contents and the
 * name of the file, because a user may have configured a secret as the name by mistake. All methods block.
 */
public final class TextFile {
    public static final String FILE_PREFIX = "file:";
    private static final String CLASSPATH_PREFIX = "classpath:";

    private static final Logger log = BackgroundLog.getLogger(TextFile.class);

    /** The maximum size of a file in bytes. A larger one is an error. */
    private static final int MAX_BYTES = 1 << 20;

    /** The files about which this process has warned. Several parts of it may read the same file. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    /** The file could be read, but is too large or is no UTF-8. */
    public static final class InvalidContentException extends IllegalArgumentException {
        @Serial
        private static final long serialVersionUID = 1;

        private InvalidContentException(String description, String reason) {
            super("Cannot read " + description + ", because " + reason);
        }
    }

    private final String location;
    private final String description;
    private final ClassLoader loader =
            Objects.requireNonNullElse(Thread.currentThread().getContextClassLoader(), TextFile.class.getClassLoader());

    /**
     * Creates a reader for one file.
     *
     * @param location a path, which may have the prefix {@code file:}, or a resource with the prefix {@code classpath:}
     * @param description how error messages refer to the file, including the setting that configures it
     */
    public TextFile(String location, String description) {
        this.location = location.strip();
        this.description = description;
    }

    /**
     * Returns the present contents without byte order marks, of which concatenated files have several.
     *
     * @throws IllegalArgumentException if the file cannot be read, or has {@linkplain InvalidContentException invalid
     *     contents}
     */
    public String read() {
        try (InputStream in = open()) {
            ByteBuffer bytes = ByteBuffer.wrap(in.readNBytes(MAX_BYTES));
            if (in.read() >= 0) {
                throw new InvalidContentException(description, "it has more than 1 MiB. Correct its name.");
            }
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString().replace("\uFEFF", "");
        } catch (CharacterCodingException e) {
            throw new InvalidContentException(
                    description,
                    "it is not UTF-8. Save it as UTF-8. In Windows PowerShell, use Set-Content -Encoding utf8 instead of >.");
        } catch (IOException | InvalidPathException e) {
            throw new IllegalArgumentException("Cannot read %s (%s). Create it, or correct its name."
                    .formatted(description, e.getClass().getSimpleName()));
        }
    }

    /** Does the same as {@link #read}, and warns once if all users of the machine may read the file. */
    public String readPrivate() {
        String contents = read();
        if (!location.startsWith(CLASSPATH_PREFIX) && isReadableByAll(path()) && WARNED.add(location)) {
            log.warn(
                    "All users of this machine may read {}. Use chmod o-r. On Kubernetes, set the defaultMode of its volume",
                    description);
        }
        return contents;
    }

    private InputStream open() throws IOException {
        if (!location.startsWith(CLASSPATH_PREFIX)) {
            return Files.newInputStream(path());
        }
        String name = location.substring(CLASSPATH_PREFIX.length()).replaceFirst("^/", "");
        return Optional.ofNullable(loader.getResourceAsStream(name)).orElseThrow(FileNotFoundException::new);
    }

    /** Reads {@code file:} as Spring does, which decodes a URL but also accepts a plain path after the prefix. */
    private Path path() {
        if (!location.startsWith(FILE_PREFIX)) {
            return Path.of(location);
        }
        try {
            return new File(new URI(location.replace(" ", "%20")).getSchemeSpecificPart()).toPath();
        } catch (URISyntaxException e) {
            return Path.of(location.substring(FILE_PREFIX.length()));
        }
    }

    /**
     * Only the containers that mount a Secret can see its files, whatever their mode. Kubernetes puts the link {@code
     * ..data} into each such volume.
     */
    private static boolean isReadableByAll(Path file) {
        try {
            return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)
                    && !Files.isSymbolicLink(file.resolveSibling("..data"));
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }
}
