package io.gossipdiscovery.spring.migration;

import java.util.List;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * The service registries whose configuration properties this library knows. The instances of any
 * other registry can also be merged with those found through gossip, but an instance that is in
 * both lists is then recognized only by its address.
 */
enum KnownRegistry {
    EUREKA(
            "org.springframework.cloud.netflix.eureka.EurekaDiscoveryClient",
            "eureka.instance.metadata-map",
            List.of("eureka.client.enabled"),
            "eureka.client.register-with-eureka"),
    CONSUL(
            "org.springframework.cloud.consul.discovery.ConsulDiscoveryClient",
            "spring.cloud.consul.discovery.metadata",
            List.of("spring.cloud.consul.enabled", "spring.cloud.consul.discovery.enabled"),
            "spring.cloud.consul.discovery.register"),
    NACOS(
            "com.alibaba.cloud.nacos.discovery.NacosDiscoveryClient",
            "spring.cloud.nacos.discovery.metadata",
            List.of("spring.cloud.nacos.discovery.enabled"),
            "spring.cloud.nacos.discovery.register-enabled"),
    ZOOKEEPER(
            "org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryClient",
            "spring.cloud.zookeeper.discovery.metadata",
            List.of("spring.cloud.zookeeper.enabled", "spring.cloud.zookeeper.discovery.enabled"),
            "spring.cloud.zookeeper.discovery.register");

    final String metadataPrefix;
    private final String clientClass;
    private final List<String> switches;
    private final String registrationSwitch;

    KnownRegistry(String clientClass, String metadataPrefix, List<String> switches, String registrationSwitch) {
        this.clientClass = clientClass;
        this.metadataPrefix = metadataPrefix;
        this.switches = switches;
        this.registrationSwitch = registrationSwitch;
    }

    /** Returns whether this registry's client is on the class path and enabled. */
    boolean isUsed(Environment environment) {
        return ClassUtils.isPresent(clientClass, null) && switches.stream().allMatch(name -> isOn(environment, name));
    }

    boolean registers(Environment environment) {
        return isUsed(environment) && isOn(environment, registrationSwitch);
    }

    static boolean isOn(Environment environment, String name) {
        return Binder.get(environment).bind(name, Boolean.class).orElse(true);
    }
}
