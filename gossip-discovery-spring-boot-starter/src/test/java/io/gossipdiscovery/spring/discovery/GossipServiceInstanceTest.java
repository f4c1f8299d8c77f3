package io.gossipdiscovery.spring.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.client.loadbalancer.LoadBalancerUriTools;

class GossipServiceInstanceTest {
    private static final Instance CART = Instance.of("Cart", "cart-1", "127.0.0.1", 8080);

    @Test
    void allValuesOfTheInstanceAreVisible() {
        GossipServiceInstance instance =
                new GossipServiceInstance(CART.withVersion("1.2").withMetadata(Map.of("zone", "n1")));

        assertThat(instance.getServiceId()).isEqualTo("Cart");
        assertThat(instance.getInstanceId()).isEqualTo("cart-1");
        assertThat(instance.getScheme()).isNull();
        assertThat(instance.getUri()).isEqualTo(URI.create("http://127.0.0.1:8080"));
        assertThat(instance.getMetadata()).isEqualTo(Map.of("zone", "n1", "version", "1.2"));
    }

    @Test
    void anInstanceWithMetadataThatHarmsSpringIsCalledWithoutIt() {
        Instance registered = CART.withMetadata(Map.of("cors", "*", "weight", "2000000000", "zone", "a"));

        assertThat(new GossipServiceInstance(registered).getMetadata())
                .isEqualTo(Map.of("weight", "10000", "zone", "a"));
    }

    @Test
    void metadataIsNeverNull() {
        assertThat(new GossipServiceInstance(CART).getMetadata()).isEmpty();
    }

    @Test
    void secureMeansHttps() {
        GossipServiceInstance instance = new GossipServiceInstance(CART.withSecure(true));

        assertThat(instance.getScheme()).isEqualTo("https");
        assertThat(instance.getUri()).isEqualTo(URI.create("https://127.0.0.1:8080"));
    }

    @Test
    void metadataCannotTakeTlsAway() {
        GossipServiceInstance instance =
                new GossipServiceInstance(CART.withSecure(true).withMetadata(Map.of("scheme", "http")));

        assertThat(instance.isSecure()).isTrue();
        assertThat(instance.getUri()).isEqualTo(URI.create("https://127.0.0.1:8080"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https", "ws", "wss"})
    void aCallToAnInstanceWithoutTlsKeepsItsScheme(String asked) {
        URI url = URI.create(asked + "://cart/");

        assertThat(LoadBalancerUriTools.reconstructURI(new GossipServiceInstance(CART), url))
                .hasScheme(asked);
    }

    @Test
    void anIpv6HostIsInBrackets() {
        GossipServiceInstance instance = new GossipServiceInstance(Instance.of("cart", "1", "fd00::8", 8080));

        assertThat(instance.getHost()).isEqualTo("[fd00::8]");
        assertThat(instance.getUri()).isEqualTo(URI.create("http://[fd00::8]:8080"));
        assertThat(LoadBalancerUriTools.reconstructURI(instance, URI.create("http://cart/x?y=z")))
                .isEqualTo(URI.create("http://[fd00::8]:8080/x?y=z"));
    }

    @Test
    void theStatusDoesNotChangeEquality() {
        GossipServiceInstance one = new GossipServiceInstance(CART);
        GossipServiceInstance other = new GossipServiceInstance(CART.withStatus(InstanceStatus.OUT_OF_SERVICE));

        assertThat(one).isEqualTo(other).hasSameHashCodeAs(other);
        assertThat(one)
                .isNotEqualTo(new GossipServiceInstance(CART.withSecure(true)))
                .isNotEqualTo(new GossipServiceInstance(CART.withMetadata(Map.of("a", "b"))))
                .isNotEqualTo(new GossipServiceInstance(Instance.of("Cart", "2", "127.0.0.1", 8080)));
    }
}
