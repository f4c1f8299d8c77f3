package io.gossipdiscovery.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.processes.Build;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A temporary folder with a copy of this repository, a signing key and a local Maven repository.
 * Builds in it leave nothing of ours in the local Maven repository of the user.
 */
final class Workspace implements AutoCloseable {
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    /** These names are reserved for examples (RFC 2606). */
    static final String URL = "https://git.example.invalid/owner/gossip-discovery";

    static final String OWNER = "Example Owner";
    static final String EMAIL = "owner@example.invalid";
    static final List<String> OWNER_OPTIONS =
            List.of("-Drelease.url=" + URL, "-Drelease.owner=" + OWNER, "-Drelease.email=" + EMAIL);

    private static final String MAVEN = "3.9.11";

    /** Only ends a build that hangs. */
    private static final Duration LIMIT = Duration.ofMinutes(30);

    private static final Set<String> NOT_COPIED = Set.of(".git", "target", "node_modules");

    final Path folder;

    /** The copy of this repository. */
    final Path sources;

    /** The exit code of a command, and what it has printed. */
    record Result(int code, String output) {
        String assertSuccess() {
            assertThat(code).as(output).isZero();
            return output;
        }

        String assertFailure() {
            assertThat(code).as(output).isNotZero();
            return output;
        }
    }

    Workspace() throws IOException {
        folder = Files.createTempDirectory("gossip-release");
        sources = folder.resolve("sources");
        copy(ROOT, sources);

        // Links to the libraries that the user has downloaded, but not to our own artifacts.
        Path cache = Path.of(Build.property("settings.localRepository"));
        linkAllBut("io", cache, folder.resolve("cache"));
        linkAllBut("gossipdiscovery", cache.resolve("io"), folder.resolve("cache/io"));

        Files.setPosixFilePermissions(
                Files.createDirectory(folder.resolve("gnupg")), PosixFilePermissions.fromString("rwx------"));
        gpg("--passphrase=", "--quick-generate-key", EMAIL, "ed25519", "sign").assertSuccess();
    }

    /** Downloads the Maven that {@link #currentMaven} then uses. Central's plugin does not run on 3.8. */
    void useCurrentMaven() {
        String artifact = "-Dartifact=org.apache.maven:apache-maven:" + MAVEN + ":tar.gz:bin";
        maven(sources, List.of("--non-recursive", artifact, "-DoutputDirectory=" + folder), "dependency:unpack")
                .assertSuccess();
    }

    Result gpg(String... arguments) {
        return run(folder, List.of("gpg", "--batch"), List.of(arguments));
    }

    Result maven(Path project, List<String> options, String... arguments) {
        return run(project, List.of("mvn"), mavenOptions(), options, List.of(arguments));
    }

    /**
     * Runs a Maven command of the documentation in the copy, with no further options except the
     * local repository.
     */
    Result asPrinted(String command) {
        return run(sources, List.of(command.split(" ")), List.of("-Dmaven.repo.local=" + folder.resolve("cache")));
    }

    Result shell(Path directory, String commands) {
        return run(directory, List.of("bash", "-e", "-c", commands));
    }

    /** Runs the Maven of {@link #useCurrentMaven} in the copy. */
    Result currentMaven(List<String> options, String... arguments) {
        String maven = folder.resolve("apache-maven-" + MAVEN + "/bin/mvn").toString();
        return run(sources, List.of(maven), mavenOptions(), options, List.of(arguments));
    }

    private List<String> mavenOptions() {
        return List.of("-B", "-Dmaven.repo.local=" + folder.resolve("cache"), "-Dmaven.test.skip");
    }

    @SafeVarargs
    private Result run(Path directory, List<String>... parts) {
        List<String> command = new ArrayList<>();
        for (List<String> part : parts) {
            command.addAll(part);
        }
        try {
            Path output = Files.createTempFile(folder, "output", ".txt");
            ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
            builder.environment().put("GNUPGHOME", folder.resolve("gnupg").toString());
            builder.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
            // Maven's start script would take the outer build's folder for that of this one.
            builder.environment().remove("MAVEN_BASEDIR");
            builder.environment().remove("MAVEN_GPG_PASSPHRASE");
            try (ChildProcess process = ChildProcess.start(builder, output)) {
                return new Result(process.end(LIMIT), process.output());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.sorted().toList();
        }
    }

    /** Deletes a folder. Does not follow links. */
    static void delete(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        }
    }

    static void copy(Path from, Path to) throws IOException {
        Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
        if (Files.isDirectory(from)) {
            for (Path child : children(from)) {
                if (!NOT_COPIED.contains(child.getFileName().toString())) {
                    copy(child, to.resolve(child.getFileName().toString()));
                }
            }
        }
    }

    private static void linkAllBut(String name, Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path child : children(Files.createDirectories(from))) {
            if (!child.endsWith(name)) {
                Files.createSymbolicLink(to.resolve(child.getFileName()), child);
            }
        }
    }

    @Override
    public void close() throws IOException {
        // Ends the agent that gpg has started for the key in this folder.
        run(folder, List.of("gpgconf", "--kill", "gpg-agent"));
        delete(folder);
    }
}
