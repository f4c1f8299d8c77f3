package io.gossipdiscovery.registries.clients;

import io.gossipdiscovery.processes.Build;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A version of Spring Boot and Spring Cloud on which {@link OldApplication} can run. */
public enum SpringLine {
    BOOT_2_7("2.7.18", "2021.0.9"),
    BOOT_3_5(Build.property("boot3.spring-boot.version"), Build.property("boot3.spring-cloud.version")),
    BOOT_4(Build.property("spring-boot.version"), Build.property("spring-cloud.version"));

    private final String boot;
    private final String cloud;

    SpringLine(String boot, String cloud) {
        this.boot = boot;
        this.cloud = cloud;
    }

    /**
     * Starts the application with Consul's client in a process of its own, and returns at once.
     *
     * @param settings each has the form {@code name=value}. A later one overrides an earlier one
     */
    public ChildProcess start(String name, int port, List<String> settings) {
        List<String> all = new ArrayList<>();
        all.add("spring.application.name=" + name);
        all.add("server.address=127.0.0.1");
        all.add("server.port=" + port);
        all.add("spring.main.banner-mode=off");
        all.add("logging.pattern.console=%p %logger %m%n");
        all.addAll(settings);
        Map<String, String> arguments = new LinkedHashMap<>();
        all.forEach(pair -> arguments.put(pair.substring(0, pair.indexOf('=')), "--" + pair));
        try {
            String classPath = classPath();
            return Programs.java(name, classPath, OldApplication.class, arguments.values());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String classPath() throws IOException {
        Path folder = Files.createTempDirectory(Files.createDirectories(Programs.FOLDER), "spring");
        String file = OldApplication.class.getName().replace('.', '/') + ".class";
        copy("/" + file, folder.resolve(file));
        return folder + File.pathSeparator + ClassPaths.of("pom.xml", "boot=" + boot, "cloud=" + cloud);
    }

    static void copy(String resource, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        try (InputStream in = SpringLine.class.getResourceAsStream(resource)) {
            Files.write(to, in.readAllBytes());
        }
    }
}
