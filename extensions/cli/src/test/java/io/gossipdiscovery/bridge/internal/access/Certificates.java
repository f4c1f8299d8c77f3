package io.gossipdiscovery.bridge.internal.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;

/** Creates self-signed certificates with the JDK's keytool. */
public final class Certificates {

    private static final String PASSWORD = "password";

    /** A certificate and its key as PEM files, and a key store that has both. */
    public record Identity(Path certificate, Path key, KeyStore store) {}

    private Certificates() {}

    /** Creates a certificate for a subject alternative name such as {@code ip:127.0.0.1}. */
    public static Identity create(Path parent, String name) throws Exception {
        Path folder = Files.createTempDirectory(parent, "tls");
        Path file = folder.resolve("keys.p12");
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        new ProcessBuilder(
                        keytool,
                        "-genkeypair",
                        "-alias",
                        "a",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=test",
                        "-ext",
                        "san=" + name,
                        "-storepass",
                        PASSWORD,
                        "-keystore",
                        file.toString())
                .start()
                .waitFor();
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        return new Identity(
                pem(folder, "CERTIFICATE", store.getCertificate("a").getEncoded()),
                pem(
                        folder,
                        "PRIVATE KEY",
                        store.getKey("a", PASSWORD.toCharArray()).getEncoded()),
                store);
    }

    private static Path pem(Path folder, String kind, byte[] bytes) throws IOException {
        String text = "-----BEGIN %s-----\n%s\n-----END %1$s-----\n"
                .formatted(kind, Base64.getMimeEncoder().encodeToString(bytes));
        return Files.writeString(folder.resolve(kind), text);
    }
}
