package io.gossipdiscovery.guides;

import java.nio.file.Path;

/** A library on the class path of the tests that an application gets only if it asks for it. */
enum Dependency {
    STARTER("gossip-discovery-(core|spring-boot-starter)"),
    CALLS("gossip-discovery-calls"),
    BUS(".*spring-cloud-(bus|stream|function)|spring-integration"),
    MIGRATION("gossip-discovery-migration"),
    EUREKA_CLIENT("spring-cloud-netflix-eureka-client|eureka-(client|core)-\\d"),
    EUREKA_SERVER(".*(eureka-server|jersey|freemarker)"),
    RESOURCE_SERVER("spring-boot-(starter-)?security|spring-security-(?!crypto)"),
    WEBFLUX("spring-(boot-)?webflux|spring-boot-http-codec"),
    CONSUL(".*consul");

    private final String jarPrefix;

    Dependency(String jarPrefix) {
        this.jarPrefix = jarPrefix;
    }

    boolean includes(Path jar) {
        return jar.getFileName().toString().matches("(" + jarPrefix + ").*");
    }
}
