package io.gossipdiscovery.spring.verifiednames;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslOptions;

import java.net.Socket;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * The trust manager for calls to one service. It accepts a server if the SSL bundle trusts the
 * certificate chain, and the certificate contains an expected service name. The host name is not
 * checked, and wildcards do not match.
 */
final class ServiceTls extends X509ExtendedTrustManager {
    // Types of subject alternative names (RFC 5280, section 4.2.1.6).
    private static final Integer DNS_NAME = 2;
    private static final Integer URI_NAME = 6;

    private final SslBundle bundle;
    private final List<String> accepted;
    private final X509TrustManager authorities;

    ServiceTls(SslBundle bundle, List<String> accepted) {
        this.bundle = bundle;
        this.accepted = accepted;
        this.authorities =
                Stream.of(bundle.getManagers().getTrustManagers())
                        .filter(X509TrustManager.class::isInstance)
                        .map(X509TrustManager.class::cast)
                        .findFirst()
                        .orElseThrow();
    }

    SslBundle bundle() {
        return bundle;
    }

    SSLContext newContext() {
        try {
            SSLContext context = SSLContext.getInstance(bundle.getProtocol());
            context.init(bundle.getManagers().getKeyManagers(), new TrustManager[] {this}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot set up TLS for calls to " + accepted.get(0), e);
        }
    }

    /**
     * Applies these TLS settings to the JDK's HTTP client. Redirects are disabled, because they
     * could lead to plain HTTP.
     */
    HttpClient.Builder applyTo(HttpClient.Builder client) {
        SslOptions options = bundle.getOptions();
        return client.sslContext(newContext())
                .sslParameters(
                        new SSLParameters(options.getCiphers(), options.getEnabledProtocols()))
                .followRedirects(HttpClient.Redirect.NEVER);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        authorities.checkServerTrusted(chain, authType);
        Collection<List<?>> names = chain[0].getSubjectAlternativeNames();
        if (names == null || names.stream().noneMatch(this::matches)) {
            // Keep the certificate's own names out of the message, because the server controls that
            // text.
            throw new CertificateException(
                    "The server's certificate lacks the name " + accepted.get(0));
        }
    }

    private boolean matches(List<?> typeAndValue) {
        return accepted.stream().anyMatch(name -> matches(typeAndValue, name));
    }

    private static boolean matches(List<?> typeAndValue, String name) {
        return typeAndValue.get(1) instanceof String value
                && (name.contains("://")
                        ? URI_NAME.equals(typeAndValue.get(0)) && name.equals(value)
                        : DNS_NAME.equals(typeAndValue.get(0)) && name.equalsIgnoreCase(value));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        throw new CertificateException("This trust manager is only for clients");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}
