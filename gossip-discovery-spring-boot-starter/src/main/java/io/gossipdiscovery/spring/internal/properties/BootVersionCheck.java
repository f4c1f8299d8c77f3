package io.gossipdiscovery.spring.internal.properties;

import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.UrlResource;

/**
 * Fails the startup if an artifact of this library is built for another version of Spring Boot.
 *
 * <p>The check runs in the constructor, before Spring Boot creates its listeners, because the
 * listeners of a mismatched Spring Cloud would fail with an obscure {@link NoClassDefFoundError}.
 * This class uses only APIs that exist in Spring Boot 2, 3 and 4.
 */
final class BootVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    /**
     * A resource that contains the artifact's name. Each artifact that is specific to a Spring Boot
     * version has one.
     */
    private static final String ARTIFACT_FILE = "META-INF/gossip-discovery-artifact.txt";

    private static final Artifact STARTER =
            new Artifact("gossip-discovery-spring-boot3-starter", "gossip-discovery-spring-boot-starter");
    private static final Artifact BUS =
            new Artifact("gossip-discovery-spring-boot3-cloud-bus", "gossip-discovery-spring-cloud-bus");

    private record Artifact(String forBoot3, String forBoot4) {}

    BootVersionCheck() throws IOException {
        check(SpringBootVersion.getVersion(), artifactsOnClassPath());
    }

    @Override
    public void initialize(ConfigurableApplicationContext context) {}

    static void check(String boot, Set<String> present) {
        if (boot.matches("([12]|3\\.[0-3])\\..*")) {
            throw new WrongVersionException(boot, "but " + STARTER.forBoot3() + " needs 3.4 or 3.5");
        }
        boolean isBoot3 = boot.startsWith("3.");
        Function<Artifact, String> right = isBoot3 ? Artifact::forBoot3 : Artifact::forBoot4;
        Function<Artifact, String> wrong = isBoot3 ? Artifact::forBoot4 : Artifact::forBoot3;
        List<Artifact> found = List.of(STARTER, BUS).stream()
                .filter(it -> present.contains(wrong.apply(it)))
                .toList();
        if (!found.isEmpty()) {
            throw new WrongVersionException(
                    boot, "so it needs " + names(found, right) + ", and must not have " + names(found, wrong));
        }
    }

    private static String names(List<Artifact> artifacts, Function<Artifact, String> name) {
        return artifacts.stream().map(name).collect(Collectors.joining(" and "));
    }

    static Set<String> artifactsOnClassPath() throws IOException {
        Set<String> names = new HashSet<>();
        ClassLoader loader = BootVersionCheck.class.getClassLoader();
        for (URL file : Collections.list(loader.getResources(ARTIFACT_FILE))) {
            names.add(new UrlResource(file)
                    .getContentAsString(StandardCharsets.UTF_8)
                    .strip());
        }
        return names;
    }

    /**
     * Reports a mismatched Spring Boot version. It has no stack trace, so that its message is the
     * last line of the output.
     */
    private static final class WrongVersionException extends RuntimeException {
        private static final long serialVersionUID = 1;

        WrongVersionException(String boot, String advice) {
            super("This application has Spring Boot " + boot + ", " + advice + ".", null, false, false);
        }
    }
}
