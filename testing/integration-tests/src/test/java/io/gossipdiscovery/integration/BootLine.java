package io.gossipdiscovery.integration;

import org.springframework.boot.SpringBootVersion;

/** The module boot3-tests runs some of these tests again with Spring Boot 3. */
final class BootLine {
    static final boolean IS_BOOT_3 = SpringBootVersion.getVersion().startsWith("3.");

    private BootLine() {}
}
