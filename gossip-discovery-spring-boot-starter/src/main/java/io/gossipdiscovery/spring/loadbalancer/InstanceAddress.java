package io.gossipdiscovery.spring.loadbalancer;

import io.gossipdiscovery.model.Instance;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.util.StringUtils;

import java.util.Locale;

/**
 * Identifies the instance that a call went to.
 *
 * <p>The instance id is not used: Spring Cloud Gateway Server WebMVC does not report it.
 */
record InstanceAddress(String service, String host, int port) {
    /** Converts service and host to lower case, and strips the brackets from an IPv6 address. */
    InstanceAddress {
        service = service.toLowerCase(Locale.ROOT);
        host = StringUtils.deleteAny(host, "[]").toLowerCase(Locale.ROOT);
    }

    static InstanceAddress of(ServiceInstance instance) {
        return new InstanceAddress(instance.getServiceId(), instance.getHost(), instance.getPort());
    }

    static InstanceAddress of(Instance instance) {
        return new InstanceAddress(instance.service(), instance.host(), instance.port());
    }
}
