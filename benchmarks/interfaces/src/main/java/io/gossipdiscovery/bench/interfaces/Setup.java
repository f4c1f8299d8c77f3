package io.gossipdiscovery.bench.interfaces;

import java.io.File;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the application has on its class path. Consul has no application, and is compared with the command line. */
enum Setup {
    STARTER("calls", "grpc", "migration", "netflix"),
    CALLS("migration", "netflix"),
    MIGRATION("calls", "grpc"),
    EUREKA("calls", "grpc", "migration", "starter"),
    CONSUL;

    private final Pattern omitted;

    Setup(String... modules) {
        omitted = Pattern.compile("/(extensions/|gossip-discovery-(spring-boot-)?|spring-cloud-)(%s)(/target|-eureka)"
                .formatted(String.join("|", modules)));
    }

    boolean hasNode() {
        return this != EUREKA && this != CONSUL;
    }

    String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(it -> !omitted.matcher(it).find())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
