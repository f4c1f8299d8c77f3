package io.gossipdiscovery.internal.transport;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * Marks a test that is about several IP addresses. It is skipped where 127.0.0.1 is the only
 * loopback address, as on macOS. All other tests tell their nodes apart by port.
 */
@Retention(RetentionPolicy.RUNTIME)
@Tag("linux")
@EnabledIf(
        value = "io.gossipdiscovery.internal.transport.NeedsSeveralAddresses$Loopback#hasAllAddresses",
        disabledReason = "This machine cannot listen on all of 127.0.0.0/8")
public @interface NeedsSeveralAddresses {
    final class Loopback {
        private Loopback() {}

        /** Tries an unusual address, because some developers add 127.0.0.2 by hand. */
        static boolean hasAllAddresses() {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("127.1.2.3"))) {
                return socket.isBound();
            } catch (IOException e) {
                return false;
            }
        }
    }
}
