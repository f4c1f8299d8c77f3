package io.gossipdiscovery.fuzzing;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;

import io.gossipdiscovery.bridge.internal.access.Tenant;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.eureka.EurekaApi;
import io.gossipdiscovery.bridge.internal.eureka.EurekaResponseWriter;
import io.gossipdiscovery.bridge.internal.eureka.RegistrationReader;
import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.http.Request;
import io.gossipdiscovery.bridge.internal.readiness.ReadinessTracker;
import io.gossipdiscovery.bridge.internal.registry.EurekaField;
import io.gossipdiscovery.bridge.internal.registry.EurekaRegistration;
import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * A request to Eureka's API is refused and changes nothing, or clients can read what it has
 * registered. The input is a method and a URL, and in the next line the body.
 */
class EurekaFuzzTest {
    private static final List<String> METHODS = List.of("GET", "POST", "PUT", "DELETE");
    private static final String REGISTRATION =
            """
            POST /eureka/apps/A
            {"instance":{"app":"A","instanceId":"i","hostName":"h","ipAddr":"10.0.0.1","status":"UP",
            "port":{"$":80,"@enabled":"true"},"securePort":{"$":443,"@enabled":false},"vipAddress":"v",
            "healthCheckUrl":"http://h:80/health","leaseInfo":{"durationInSecs":9},"lastDirtyTimestamp":"5",
            "dataCenterInfo":{"name":"Amazon","metadata":{"a":"b"}},"metadata":{"management.port":"81"}}}""";

    private static final XMLInputFactory XML = XMLInputFactory.newDefaultFactory();
    private static final EmbeddedChannel CHANNEL = new EmbeddedChannel();
    private static final RunningNode NODE =
            RunningNode.start(NodeConfig.local().bind("127.0.0.1", 0));

    /** Has no port, so it is ready at once, and sends no probes. */
    private static final BridgeContext CONTEXT =
            new BridgeContext(
                    NODE, BridgeConfig.create(), CHANNEL.eventLoop(), new BridgeCounters());

    static {
        // Metadata keys become names of elements, which XML allows to be of any length.
        XML.setProperty("jdk.xml.maxXMLNameLimit", Integer.MAX_VALUE);
    }

    static Stream<byte[]> samples() {
        return Stream.of(
                        REGISTRATION,
                        "PUT /eureka/apps/A/i?status=UP&lastDirtyTimestamp=5",
                        "PUT /eureka/apps/A/i/status?value=DOWN",
                        "PUT /eureka/apps/A/i/metadata?a=%20b",
                        "DELETE /eureka/v2/apps/A/i",
                        "GET /eureka/vips/v")
                .map(it -> it.getBytes(StandardCharsets.UTF_8));
    }

    @AfterAll
    static void close() {
        NODE.close();
    }

    @MethodSource("samples")
    @FuzzTest
    void anyRequestIsServedOrRefused(byte[] bytes) throws XMLStreamException {
        while (NODE.diagnostics().joinStatus().isJoining()) {
            Thread.yield();
        }
        NODE.externalInstances().all().forEach(it -> NODE.externalInstances().release(it.key()));
        EurekaApi api = new EurekaApi(CONTEXT, new ReadinessTracker(CONTEXT));
        assertThat(send(api, REGISTRATION)).isEqualTo(204);
        List<Instance> before = NODE.externalInstances().all();

        int status = send(api, new String(bytes, StandardCharsets.UTF_8));

        assertThat(status).isLessThan(500);
        if (status >= 400) {
            assertThat(NODE.externalInstances().all()).isEqualTo(before);
        }
        for (Instance external : NODE.externalInstances().all()) {
            EurekaRegistration registration = EurekaRegistration.unpack(external);
            assertThat(registration.pack()).isEqualTo(external);
            byte[] json = new EurekaResponseWriter(true, false).instance(registration).body();
            Map<String, String> shown = new HashMap<>(external.metadata());
            shown.remove(Instance.PROBE); // the bridge adds this for the other nodes only
            assertThat(
                            RegistrationReader.read(json)
                                    .with(EurekaField.OWNER, registration.get(EurekaField.OWNER))
                                    .pack())
                    .isEqualTo(external.withMetadata(shown));
            byte[] xml = new EurekaResponseWriter(false, false).instance(registration).body();
            XMLStreamReader reader = XML.createXMLStreamReader(new ByteArrayInputStream(xml));
            while (reader.hasNext()) {
                reader.next();
            }
        }
    }

    private static int send(EurekaApi api, String input) {
        String[] lines = (input + "\n").split("\n", 2);
        String[] words = (lines[0] + " ").split(" ", 3);
        HttpMethod method = HttpMethod.valueOf(METHODS.contains(words[0]) ? words[0] : "PATCH");
        // A line of HTTP cannot have these characters.
        String uri = "/" + words[1].replaceAll("[\\x00-\\x20\\x7f]", "");
        var head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, uri);
        head.headers()
                .set(
                        "Content-Type",
                        lines[1].startsWith("<") ? "application/xml" : "application/json");
        try {
            byte[] body = lines[1].getBytes(StandardCharsets.UTF_8);
            return api.handle(
                            Request.of(head, CHANNEL)
                                    .with(body, Tenant.unrestricted("10.0.0.1"), Runnable::run))
                    .join()
                    .status();
        } catch (HttpStatusException refusal) {
            return refusal.response().status();
        }
    }
}
