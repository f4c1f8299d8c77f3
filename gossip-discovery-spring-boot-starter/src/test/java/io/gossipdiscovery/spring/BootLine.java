package io.gossipdiscovery.spring;

import org.springframework.boot.SpringBootVersion;

/** The tests of the starter run with Spring Boot 4, and again with Spring Boot 3. */
public final class BootLine {
    public static final boolean IS_BOOT_3 = SpringBootVersion.getVersion().startsWith("3.");

    private BootLine() {}
}
