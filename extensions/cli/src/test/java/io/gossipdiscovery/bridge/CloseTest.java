package io.gossipdiscovery.bridge;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.cli.internal.node.BridgeConfigs;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CloseTest {
    /** Repeats, because the bridge's thread must still be busy with its start. */
    @Test
    void aBusyBridgeClosesItsPort() {
        try (Node node = Node.start(NodeConfig.local())) {
            for (int i = 0; i < 50; i++) {
                Bridge bridge = Bridge.start(node, BridgeConfigs.of("--prometheus=0"));
                InetSocketAddress address = bridge.addresses().get(Api.PROMETHEUS);

                bridge.close();

                assertThatThrownBy(() -> new Socket(address.getAddress(), address.getPort()).close())
                        .isInstanceOf(ConnectException.class);
            }
        }
    }
}
