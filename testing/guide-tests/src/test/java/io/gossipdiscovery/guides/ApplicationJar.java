package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.EUREKA_SERVER;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.netflix.eureka.server.EnableEurekaServer;

/** Builds the executable jars that stand for the reader's applications. */
final class ApplicationJar {
    private ApplicationJar() {}

    /**
     * Writes a jar that refers to the class path of the tests.
     *
     * @param settings the YAML documents of its {@code application.yaml}
     */
    static void write(Path file, String name, Set<Dependency> dependencies, String... settings) {
        Class<?> main = dependencies.contains(EUREKA_SERVER) ? EurekaServer.class : Application.class;
        String yaml = "spring.application.name: " + name + "\n---\n" + String.join("\n---\n", settings);
        write(file, main.getName(), classPath(dependencies), yaml);
    }

    static void write(Path file, String mainClass, String classPath, String yaml) {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, mainClass);
        attributes.put(Attributes.Name.CLASS_PATH, classPath);

        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            jar.putNextEntry(new JarEntry("application.yaml"));
            jar.write(yaml.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String classPath(Set<Dependency> dependencies) {
        List<Dependency> unwanted = Stream.of(Dependency.values())
                .filter(it -> !dependencies.contains(it))
                .toList();
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(jar -> unwanted.stream().noneMatch(it -> it.includes(jar)))
                .map(jar -> jar.toUri().toString())
                .collect(Collectors.joining(" "));
    }

    /** A real Eureka server. */
    @EnableAutoConfiguration
    @EnableEurekaServer
    static class EurekaServer {
        public static void main(String[] arguments) {
            SpringApplication.run(EurekaServer.class, arguments);
        }
    }
}
