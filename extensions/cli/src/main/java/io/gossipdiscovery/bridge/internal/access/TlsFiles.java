package io.gossipdiscovery.bridge.internal.access;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.TextFile;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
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
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;

/**
 * Builds the server's TLS context from PEM files that may change at run time. Only one thread may
 * call {@link #reload}, but any thread may use the context.
 */
public final class TlsFiles {

    private static final Logger log = BackgroundLog.getLogger(TlsFiles.class);

    /** The number of sessions that clients can resume. At the limit, the oldest is forgotten. */
    private static final int MAX_SESSIONS = 512;

    private final TextFile certificate;
    private final TextFile key;

    private Pem source;
    private volatile SslContext server;
    private boolean isBroken;

    private record Pem(String certificate, String key) {}

    /**
     * Reads the files.
     *
     * @throws IllegalArgumentException if a file is wrong
     */
    public TlsFiles(Path certificate, Path key) {
        this.certificate = file(certificate, "--tls-certificate");
        this.key = file(key, "--tls-key");
        source = read();
        server = build(source);
    }

    private static TextFile file(Path path, String setting) {
        return new TextFile(path.toString(), "the file in " + setting);
    }

    public SslContext server() {
        return server;
    }

    /**
     * Reads the PEM files again. If the new files are invalid, the previous TLS context stays in use.
     */
    public void reload() {
        try {
            Pem latest = read();
            if (!latest.equals(source)) {
                server = build(latest);
                source = latest;
                log.info("The TLS files have changed, and new connections use them");
            }
            isBroken = false;
        } catch (IllegalArgumentException e) {
            if (!isBroken) {
                log.warn("The earlier TLS certificate stays in use. {}", e.getMessage());
            }
            isBroken = true;
        }
    }

    private Pem read() {
        return new Pem(certificate.read(), key.readPrivate());
    }

    private static SslContext build(Pem pem) {
        try {
            SslContextBuilder server = SslContextBuilder.forServer(stream(pem.certificate), stream(pem.key));
            checkKeyFits(pem);
            return server.sslProvider(SslProvider.JDK)
                    .sessionCacheSize(MAX_SESSIONS)
                    .build();
        } catch (SSLException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "--tls-certificate and --tls-key must be PEM files, the key in PKCS #8 without a password. "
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
}
