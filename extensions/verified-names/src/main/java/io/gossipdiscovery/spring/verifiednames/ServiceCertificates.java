package io.gossipdiscovery.spring.verifiednames;

import io.gossipdiscovery.model.ServiceName;
import io.gossipdiscovery.spring.spi.CallSecurity;
import io.gossipdiscovery.spring.spi.InvalidGossipPropertyException;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.cloud.client.ServiceInstance;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

/**
 * Determines which name a service's TLS certificate must contain, and creates the TLS contexts that
 * verify this name when the service is called. Thread-safe.
 */
final class ServiceCertificates implements CallSecurity, SmartInitializingSingleton {
    private static final String BUNDLE = VerifyProperties.PREFIX + ".bundle";
    private static final String NAME = VerifyProperties.PREFIX + ".name";
    private static final String SERVICE = "{service}";
    private static final String URI_OR_DNS_NAME = "[a-z][a-z0-9+.-]*://[!-~&&[^*{}]]+|[\\w.-]+";

    private final String bundleName;
    private final String pattern;
    private final List<String> except;
    private final List<String> allowPlaintext;
    private final Supplier<SslBundles> bundles;

    /**
     * Validates the settings.
     *
     * @param bundles supplies the SSL bundles lazily, because loading a bundle may itself need an
     *     HTTP client
     */
    ServiceCertificates(VerifyProperties settings, Supplier<SslBundles> bundles) {
        this.bundleName = settings.bundle();
        this.pattern = settings.name();
        this.except = settings.except();
        this.allowPlaintext = settings.allowPlaintext();
        this.bundles = bundles;
        if (!pattern.contains(SERVICE) || !pattern.replace(SERVICE, "x").matches(URI_OR_DNS_NAME)) {
            throw new InvalidGossipPropertyException(
                    NAME,
                    "is '" + pattern + "', which is no URI or DNS name with " + SERVICE + " in it",
                    "Set it to the name in your certificates, such as 'spiffe://shop/{service}' or"
                            + " '{service}.shop.internal'.");
        }
    }

    /**
     * Creates the exception for an HTTP client that cannot verify service names. The fix is part of
     * the message, because the exception may also be thrown after startup, when no failure analyzer
     * runs.
     */
    static InvalidGossipPropertyException refusal(String reason, String fix) {
        return new InvalidGossipPropertyException(
                VerifyProperties.PREFIX,
                "is set, but " + reason + ". " + fix,
                "Change the client as described. The guide 'Secure' lists the clients that check names.");
    }

    @Override
    public void afterSingletonsInstantiated() {
        bundle();
    }

    @Override
    public boolean appliesTo(String service) {
        return !includes(except, service);
    }

    @Override
    public boolean requiresTls(String service) {
        return appliesTo(service) && !includes(allowPlaintext, service);
    }

    /**
     * Returns whether a list of names covers a service. {@code orders} covers {@code orders--west},
     * but not the other way around.
     */
    private static boolean includes(List<String> names, String service) {
        String withoutSite = ServiceName.parse(service).service();
        return names.stream()
                .anyMatch(it -> it.equalsIgnoreCase(service) || it.equalsIgnoreCase(withoutSite));
    }

    /**
     * Returns a new TLS context that accepts only certificates for the given service, and shares no
     * sessions with other contexts.
     */
    @Override
    public SSLContext newSslContext(String service) {
        return tls(bundle(), service).newContext();
    }

    @Override
    public ServiceInstance unwrap(ServiceInstance chosen) {
        return MaskedInstance.unmask(chosen);
    }

    /**
     * Returns a function that creates and caches a separate HTTP client for each service name. A
     * connection or TLS session that was verified for one service is thus never reused for another.
     * The clients are recreated after the SSL bundle is reloaded.
     */
    <T> Function<String, T> perService(Function<ServiceTls, T> newClient) {
        record Made<C>(SslBundle bundle, C client) {}
        Map<String, Made<T>> clients = new ConcurrentHashMap<>();
        return service -> {
            SslBundle bundle = bundle();
            Made<T> made = clients.get(service);
            if (made == null || made.bundle() != bundle) {
                made =
                        clients.compute(
                                service,
                                (key, old) ->
                                        old != null && old.bundle() == bundle
                                                ? old
                                                : new Made<>(
                                                        bundle,
                                                        newClient.apply(tls(bundle, service))));
            }
            return made.client();
        };
    }

    SslBundle bundle() {
        try {
            return bundles.get().getBundle(bundleName);
        } catch (NoSuchSslBundleException e) {
            throw new InvalidGossipPropertyException(
                    BUNDLE,
                    "is '" + bundleName + "', but no SSL bundle has this name",
                    "Set it to the name of a bundle below spring.ssl.bundle.");
        }
    }

    /**
     * Returns the TLS configuration for a service. The service name may have a site suffix: {@code
     * orders--west} means the service {@code orders} in the site {@code west}. A certificate for
     * either {@code orders--west} or {@code orders} is then accepted. The suffix is not checked
     * against the list of known sites, because any member could manipulate that list.
     */
    private ServiceTls tls(SslBundle bundle, String service) {
        String called = service.toLowerCase(Locale.ROOT);
        return new ServiceTls(
                bundle,
                Stream.of(ServiceName.parse(called).service(), called)
                        .distinct()
                        .map(it -> pattern.replace(SERVICE, it))
                        .toList());
    }
}
