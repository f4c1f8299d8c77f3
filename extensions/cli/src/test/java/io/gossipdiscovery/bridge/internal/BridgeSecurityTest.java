package io.gossipdiscovery.bridge.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.gossipdiscovery.bridge.internal.access.Certificates;
import io.gossipdiscovery.bridge.internal.access.Tokens;
import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.config.ListenAddress;
import io.gossipdiscovery.cli.internal.node.BridgeConfigs;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class BridgeSecurityTest {
    private static final String TOKEN = "secret-0123456789";

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void aBarePortIsLoopbackAndAnyOtherAddressNeedsProtection(Api api) {
        assertThat(BridgeConfigs.of().ports()).isEmpty();
        assertThat(BridgeConfigs.of("--" + api + "=8500")
                        .ports()
                        .get(api)
                        .getAddress()
                        .isLoopbackAddress())
                .isTrue();
        BridgeConfig exposed = BridgeConfigs.of("--" + api + "=0.0.0.0:0");

        IllegalArgumentException error =
                catchThrowableOfType(IllegalArgumentException.class, () -> new BridgeSecuritySetup(exposed));

        assertThat(error.getMessage()).startsWith("--" + api + " is 0.0.0.0:0").endsWith("add " + api + " to --open.");
        new BridgeSecuritySetup(BridgeConfigs.of("--" + api + "=0.0.0.0:0", "--open=" + api));
    }

    @Test
    void neitherTokensNorAnotherOpenPortProtectDns() throws IOException {
        BridgeConfig config = BridgeConfigs.of(
                "--consul=0.0.0.0:0", "--dns=[::]:0", "--open=consul", "--token-file=" + tokens(TOKEN));

        assertThatThrownBy(() -> new BridgeSecuritySetup(config)).hasMessageContaining("DNS has no tokens");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "70000", "-1", ":8500", "localhost", "http://localhost:8500", "localhost:1/v1"})
    void aWrongAddressNamesItsSetting(String address) {
        assertThatThrownBy(() -> ListenAddress.parse(Api.CONSUL, address))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("--consul is '" + address + "'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"# none", "secret", "secret-01234567", TOKEN + " other", TOKEN + "\nsecret"})
    void aWrongTokenFileIsRefusedWithoutShowingAToken(String text) throws IOException {
        Path file = tokens(text);

        assertThatThrownBy(() -> new Tokens(file))
                .hasMessageContaining("token-file")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aTokenFileMayHaveWindowsLineEndings() throws IOException {
        Tokens tokens = new Tokens(tokens("# ours\r\n\r\n" + TOKEN + "\r\n"));
        assertThat(tokens.find(TOKEN)).isNotNull();
    }

    @Test
    void aChangedTokenFileCountsUnlessItIsWrong() throws IOException {
        Tokens tokens = new Tokens(tokens(TOKEN));
        tokens(TOKEN + "\nhalf a li");
        tokens.reload();
        assertThat(tokens.find(TOKEN)).isNotNull();

        tokens(TOKEN + "-2");
        tokens.reload();

        assertThat(tokens.find(TOKEN)).isNull();
        assertThat(tokens.find(TOKEN + "-2")).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# " + TOKEN, "half a li"})
    void aRemovedTokenIsRevokedEvenIfTheFileIsWrong(String text) throws IOException {
        Tokens tokens = new Tokens(tokens(TOKEN));

        tokens(text);
        tokens.reload();
        assertThat(tokens.find(TOKEN)).isNull();

        tokens(TOKEN);
        tokens.reload();
        assertThat(tokens.find(TOKEN)).isNotNull();
    }

    @Test
    void aPortThatIsInUseStopsTheStart() throws IOException {
        try (Node node = node();
                ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            BridgeConfig config = BridgeConfigs.of("--consul=" + other.getLocalPort());

            assertThatThrownBy(() -> Bridge.start(node, config)).hasMessageContaining("Set --consul to a free port");
        }
    }

    @Test
    void withACertificateThePortsSpeakOnlyTls() throws Exception {
        Certificates.Identity own = Certificates.create(folder, "ip:127.0.0.1");
        BridgeConfig config = BridgeConfigs.of(
                "--prometheus=0",
                "--token-file=" + tokens(TOKEN),
                "--tls-certificate=" + own.certificate(),
                "--tls-key=" + own.key());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(own.store());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        HttpClient client = HttpClient.newBuilder().sslContext(tls).build();

        try (Node node = node();
                Bridge bridge = Bridge.start(node, config)) {
            String url =
                    "://127.0.0.1:" + bridge.addresses().get(Api.PROMETHEUS).getPort() + "/prometheus";

            assertThat(status(client, "https" + url)).isEqualTo(401);
            assertThat(status(client, "https" + url.replace("prometheus", "metrics")))
                    .isEqualTo(401);
            assertThat(status(client, "https" + url.replace("prometheus", "metrics?token=" + TOKEN)))
                    .isEqualTo(200);
            assertThat(status(client, "https" + url.replace("prometheus", "health/liveness")))
                    .isEqualTo(200);
            assertThatThrownBy(() -> status(client, "http" + url)).isInstanceOf(IOException.class);
        }
    }

    private static int status(HttpClient client, String url) throws Exception {
        return client.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private Path tokens(String text) throws IOException {
        return Files.writeString(folder.resolve("tokens"), text);
    }

    private static Node node() {
        return Node.start(NodeConfig.local().bind("127.0.0.1", 0));
    }
}
