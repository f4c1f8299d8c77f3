package io.gossipdiscovery.registries.clients;

import io.gossipdiscovery.processes.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the jars of programs whose libraries would conflict with those of the tests. */
@NullMarked
public final class ClassPaths {
    private ClassPaths() {}

    /**
     * Asks Maven the first time. Test classes that run at the same time may both do so.
     *
     * @param pom a file among the resources in {@code clients}
     * @param properties each has the form {@code name=value}
     */
    public static synchronized String of(String pom, String... properties) throws IOException {
        Path known = Programs.FOLDER.resolve("class-path-" + String.join("-", properties) + ".txt");
        if (!Files.exists(known)) {
            Path folder = Files.createTempDirectory(Files.createDirectories(Programs.FOLDER), "maven");
            SpringLine.copy("/clients/" + pom, folder.resolve("pom.xml"));
            Path output = folder.resolve("class-path.txt");
            List<String> command = new ArrayList<>(List.of(
                    "mvn",
                    "--batch-mode",
                    "--quiet",
                    "--file=" + folder.resolve("pom.xml"),
                    "-Dmaven.repo.local=" + Build.property("settings.localRepository"),
                    "-Dmdep.outputFile=" + output,
                    "dependency:build-classpath"));
            List.of(properties).forEach(it -> command.add("-D" + it));
            Programs.run(Path.of("."), command.toArray(String[]::new));
            Files.move(output, known, StandardCopyOption.ATOMIC_MOVE);
        }
        return Files.readString(known).strip();
    }
}
