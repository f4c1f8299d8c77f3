package io.gossipdiscovery.integration;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslStoreBundle;

/**
 * Self-signed certificates for servers at 127.0.0.1. The JDK's keytool makes them. They use
 * Ed25519, which needs the least CPU time for the thousands of handshakes in these tests.
 */
enum Certificate {
    GOOD("ip:127.0.0.1"),
    OTHER_NAME("dns:other.invalid"),
    UNTRUSTED("ip:127.0.0.1"),
    STORE("dns:a.store.shop.internal"),
    BILLING("dns:a.billing.shop.internal,dns:a.eu.store.shop.internal"),
    FORGED("dns:a.store.shop.internal");

    private static final String PASSWORD = "password";

    private final KeyStore store;
    private final SSLContext server;

    Certificate(String name) {
        try {
            Path folder = Files.createTempDirectory("certificate");
            File file = folder.resolve("store.p12").toFile();
            ProcessBuilder keytool = new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool");
            String options = "-genkeypair -keyalg Ed25519 -alias key -dname CN=%s -ext san=%s -storepass %s"
                    .formatted(name(), name, PASSWORD);
            keytool.command().addAll(List.of(options.split(" ")));
            keytool.command().addAll(List.of("-keystore", file.getPath()));
            keytool.start().waitFor();
            store = KeyStore.getInstance(file, PASSWORD.toCharArray());
            Files.delete(file.toPath());
            Files.delete(folder);
        } catch (Exception e) {
            throw new IllegalStateException("Cannot make a certificate", e);
        }
        server = SslBundle.of(SslStoreBundle.of(store, PASSWORD, null), SslBundleKey.of(PASSWORD))
                .createSslContext();
    }

    SSLContext server() {
        return server;
    }

    /** Returns what callers trust: all certificates but {@link #UNTRUSTED} and {@link #FORGED}. */
    static SslBundle trusted() {
        try {
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            for (Certificate it : List.of(GOOD, OTHER_NAME, STORE, BILLING)) {
                trusted.setCertificateEntry(it.name(), it.store.getCertificate("key"));
            }
            return SslBundle.of(SslStoreBundle.of(null, null, trusted));
        } catch (Exception e) {
            throw new IllegalStateException("Cannot make a trust store", e);
        }
    }
}
