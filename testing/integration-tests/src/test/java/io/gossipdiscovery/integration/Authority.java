package io.gossipdiscovery.integration;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslStoreBundle;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;

/** A certificate authority and the certificates of a shop. The JDK's keytool makes them. */
final class Authority {
    private static final String PASSWORD = "password";
    private static final KeyStore STORE = create();

    /** Names only the service. */
    static final SslBundle ORDERS = bundle("orders", "authority");

    /** Also names its address, a wildcard, and names that resemble those of orders. */
    static final SslBundle BILLING = bundle("billing", "authority");

    /** Has the names of orders, and has signed itself. */
    static final SslBundle FORGED = bundle("forged", "authority");

    static final SslBundle BILLING_THAT_TRUSTS_ONLY_FORGED = bundle("billing", "forged");

    private Authority() {}

    private static KeyStore create() {
        try {
            Path folder = Files.createTempDirectory("authority");
            Path file = folder.resolve("store.p12");
            String orders = "-ext san=uri:spiffe://shop/orders,dns:Orders.shop.internal";
            add(file, "authority", "-ext bc:c");
            add(file, "forged", orders);
            add(file, "orders", "-signer authority " + orders);
            add(
                    file,
                    "billing",
                    "-signer authority -ext san=uri:spiffe://shop/billing,dns:billing.shop.internal"
                            + ",ip:127.0.0.1,dns:*.shop.internal,uri:spiffe://shop/orders/x"
                            + ",uri:spiffe://other/orders,email:orders.shop.internal");
            KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
            Files.delete(file);
            Files.delete(folder);
            return store;
        } catch (Exception e) {
            throw new IllegalStateException("Cannot make the certificates", e);
        }
    }

    private static void add(Path file, String name, String extensions) throws Exception {
        ProcessBuilder keytool =
                new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool");
        String options =
                "-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -alias %s -dname CN=%s -storepass %s %s"
                        .formatted(name, name, PASSWORD, extensions);
        keytool.command().addAll(List.of(options.split(" ")));
        keytool.command().addAll(List.of("-keystore", file.toString()));
        Process process = keytool.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException(output);
        }
    }

    private static SslBundle bundle(String name, String trusted) {
        try {
            char[] password = PASSWORD.toCharArray();
            KeyStore keys = KeyStore.getInstance("JKS");
            keys.load(null, null);
            keys.setKeyEntry(
                    name, STORE.getKey(name, password), password, STORE.getCertificateChain(name));
            KeyStore trust = KeyStore.getInstance("JKS");
            trust.load(null, null);
            trust.setCertificateEntry(trusted, STORE.getCertificate(trusted));
            return SslBundle.of(
                    SslStoreBundle.of(keys, PASSWORD, trust), SslBundleKey.of(PASSWORD));
        } catch (Exception e) {
            throw new IllegalStateException("Cannot make a bundle", e);
        }
    }
}
