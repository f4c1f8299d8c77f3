package io.gossipdiscovery.spring.internal.properties;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the property {@code load-balancer.fallback}, such as {@code http://{service}:8080}. */
public final class FallbackTemplate {
    public static final String PROPERTY = GossipDiscoveryProperties.PREFIX + ".load-balancer.fallback";

    private static final Pattern WITHOUT_PATH = Pattern.compile("https?://[^/?#@]+(?<!:0)/?");

    /**
     * The names that have a fallback: one DNS label. A gateway may take the
     * name from a request, which must not be able to choose an arbitrary host. On Google Cloud and
     * AWS, {@code metadata} and {@code instance-data} resolve to the machine's metadata server.
     */
    private static final Pattern SERVICE =
            Pattern.compile("(?!(localhost|metadata|instance-data)$)[a-z][a-z0-9-]{0,62}(?<!-)");

    private FallbackTemplate() {}

    /**
     * Returns the fallback of a service, or empty if there is no template or the name has none.
     *
     * @throws InvalidGossipPropertyException if the template is malformed
     */
    public static Optional<Instance> expand(@Nullable String template, String service) {
        String name = service.toLowerCase(Locale.ROOT);
        if (template == null || template.isBlank() || !SERVICE.matcher(name).matches()) {
            return Optional.empty();
        }
        if (!WITHOUT_PATH.matcher(template.strip()).matches()) {
            throw malformed();
        }
        try {
            URI url = new URI(template.strip().replace("{service}", name)).parseServerAuthority();
            boolean isSecure = url.getScheme().equals("https");
            int port = url.getPort() > 0 ? url.getPort() : isSecure ? 443 : 80;
            String host = url.getHost().replaceAll("[\\[\\]]", "");
            return Optional.of(Instance.of(service, "fallback", host, port).withSecure(isSecure));
        } catch (URISyntaxException | IllegalArgumentException e) {
            throw malformed();
        }
    }

    private static InvalidGossipPropertyException malformed() {
        return new InvalidGossipPropertyException(
                PROPERTY,
                "is not an http or https URL with only a host and an optional port",
                "Write one such as http://{service} or https://{service}.shop.svc:8443."
                        + " The only placeholder is {service}, without a dollar sign.");
    }
}
