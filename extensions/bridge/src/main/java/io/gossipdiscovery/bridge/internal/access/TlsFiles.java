package io.gossipdiscovery.bridge.internal.access;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.SecretFile;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;

/**
 * Builds TLS contexts from PEM files that may change at run time. Only one thread may call {@link
 * #reload}, but any thread may use the contexts.
 */
public final class TlsFiles {

    private static final Logger log = BackgroundLog.getLogger(TlsFiles.class);

    /** The number of sessions that clients can resume. At the limit, the oldest is forgotten. */
    private static final int MAX_SESSIONS = 512;

    /**
     * The type of a DNS name among a certificate's subject alternative names (RFC 5280 §4.2.1.6).
     */
    private static final int DNS_NAME = 2;

    private final String optionPrefix;
    private final SecretFile certificate;
    private final SecretFile key;
    private final Optional<SecretFile> authorities;
    private volatile Contexts contexts;
    private boolean isBroken;

    private record Pem(String certificate, String key, Optional<String> authorities) {}

    private record Contexts(Pem source, SslContext server, SslContext client) {}

    /**
     * Reads the files.
     *
     * @param optionPrefix how the options for these files begin, such as {@code --tls-}
     * @param authorities the certificates that are trusted for mutual TLS. Without them, the server
     *     asks for no certificate
     * @throws IllegalArgumentException if a file is wrong
     */
    public TlsFiles(String optionPrefix, Path certificate, Path key, Optional<Path> authorities) {
        this.optionPrefix = optionPrefix;
        this.certificate = file(certificate, optionPrefix + "certificate");
        this.key = file(key, optionPrefix + "key");
        this.authorities = authorities.map(it -> file(it, optionPrefix + "trust"));
        contexts = build(read());
    }

    private static SecretFile file(Path path, String setting) {
        return new SecretFile(path.toString(), "the file in " + setting, IllegalArgumentException::new);
    }

    public SslContext server() {
        return contexts.server;
    }

    public SslContext client() {
        return contexts.client;
    }

    /**
     * Reads the PEM files again, and returns whether they have changed. If the new files are
     * invalid, the previous TLS contexts stay in use.
     */
    public boolean reload() {
        try {
            Pem latest = read();
            boolean hasChanged = !latest.equals(contexts.source);
            if (hasChanged) {
                contexts = build(latest);
                log.info("The TLS files have changed, and new connections use them");
            }
            isBroken = false;
            return hasChanged;
        } catch (IllegalArgumentException e) {
            if (!isBroken) {
                log.warn("The earlier TLS certificate stays in use. {}", e.getMessage());
            }
            isBroken = true;
            return false;
        }
    }

    private Pem read() {
        return new Pem(certificate.read(), key.readPrivate(), authorities.map(SecretFile::read));
    }

    private Contexts build(Pem pem) {
        try {
            SslContextBuilder server = SslContextBuilder.forServer(stream(pem.certificate), stream(pem.key));
            SslContextBuilder client =
                    SslContextBuilder.forClient().keyManager(stream(pem.certificate), stream(pem.key));
            if (pem.authorities.isPresent()) {
                // Let the handshake succeed without a client certificate, because a load balancer's
                // health check has none. Requests from other sites still need a certificate, which
                // is checked later with peerHasName().
                server.trustManager(stream(pem.authorities.get())).clientAuth(ClientAuth.OPTIONAL);
                client.trustManager(stream(pem.authorities.get()));
            }
            checkKeyFits(pem);
            return new Contexts(
                    pem,
                    server.sslProvider(SslProvider.JDK)
                            .sessionCacheSize(MAX_SESSIONS)
                            .build(),
                    client.sslProvider(SslProvider.JDK).build());
        } catch (SSLException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException((pem.authorities.isPresent() ? optionPrefix + "trust, " : "")
                    + "%scertificate and %1$skey must be PEM files, the key in PKCS #8 without a password. "
                            .formatted(optionPrefix)
                    + e.getMessage());
        }
    }

    /**
     * Checks that the private key matches the certificate. A renewal may write the two files one
     * after the other, and a mismatched pair would fail every handshake.
     */
    private static void checkKeyFits(Pem pem) throws GeneralSecurityException {
        PublicKey publicKey = CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(block(pem.certificate, "CERTIFICATE")))
                .getPublicKey();
        String type = publicKey.getAlgorithm();
        Signature signature = Signature.getInstance("SHA256with" + (type.equals("EC") ? "ECDSA" : type));
        signature.initSign(
                KeyFactory.getInstance(type).generatePrivate(new PKCS8EncodedKeySpec(block(pem.key, "PRIVATE KEY"))));
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        if (!signature.verify(signed)) {
            throw new GeneralSecurityException("The key does not belong to the certificate.");
        }
    }

    private static byte[] block(String pem, String type) {
        Matcher first = Pattern.compile("BEGIN " + type + "-----([^-]*)").matcher(pem);
        return Base64.getMimeDecoder().decode(first.find() ? first.group(1) : "");
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns whether the other end has presented a trusted certificate with exactly this DNS name.
     */
    public static boolean peerHasName(Channel connection, String name) {
        SslHandler tls = connection.pipeline().get(SslHandler.class);
        try {
            Collection<List<?>> names = tls == null
                    ? null
                    : ((X509Certificate) tls.engine().getSession().getPeerCertificates()[0])
                            .getSubjectAlternativeNames();
            return names != null
                    && names.stream()
                            .anyMatch(it -> it.get(0).equals(DNS_NAME) && name.equalsIgnoreCase((String) it.get(1)));
        } catch (SSLException | GeneralSecurityException e) {
            return false;
        }
    }
}
