package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A way to start a Spring Boot application. See "Start faster" in the deployment guide. */
public enum Launch {
    /** Runs the executable jar that the build makes. */
    ONE_JAR,

    /** Runs the extracted layout with an archive for class data sharing. */
    CDS,
    /** Runs the extracted layout with the ahead-of-time cache of Java 25 and later. */
    AOT_CACHE;

    boolean isAvailable() {
        return this != AOT_CACHE || Runtime.version().feature() >= 25;
    }

    /**
     * Creates the files that this launch needs, and returns the JVM arguments that use them.
     *
     * @param properties Spring properties for the training run that creates the archive
     */
    List<String> prepare(String name, List<String> properties) throws IOException, InterruptedException {
        Path jar = this == ONE_JAR ? AppProcess.jar(name) : extract(name);
        if (this == ONE_JAR) {
            return List.of("-jar", jar.toString());
        }
        Path archive = jar.resolveSibling("classes");
        Files.deleteIfExists(archive);
        String create = this == CDS ? "-XX:ArchiveClassesAtExit=" : "-XX:AOTCacheOutput=";
        List<String> training = List.of(create + archive, "-Xlog:disable", "-jar", jar.toString());
        try (AppProcess app = AppProcess.start(name, training, properties)) {
            app.port();
            app.process().terminate();
            app.process().awaitEnd();
        }
        // Without "on", the JVM silently ignores an archive that it cannot use.
        return this == CDS
                ? List.of("-Xshare:on", "-XX:SharedArchiveFile=" + archive, "-jar", jar.toString())
                : List.of("-XX:AOTMode=on", "-XX:AOTCache=" + archive, "-jar", jar.toString());
    }

    private static Path extract(String name) {
        Path jar = AppProcess.jar(name);
        Path directory = jar.resolveSibling(name + "-extracted");
        ChildProcess.runOrFail(
                "",
                List.of(
                        ChildProcess.java(),
                        "-Djarmode=tools",
                        "-jar",
                        jar.toString(),
                        "extract",
                        "--force",
                        "--destination",
                        directory.toString()));
        return directory.resolve(jar.getFileName());
    }
}
