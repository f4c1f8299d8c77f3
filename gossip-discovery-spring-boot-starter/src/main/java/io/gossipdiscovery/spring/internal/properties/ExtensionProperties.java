package io.gossipdiscovery.spring.internal.properties;

import org.springframework.boot.context.properties.bind.Name;

import java.util.List;

/**
 * Declares the properties below {@code gossip.discovery} that optional modules read, so that the
 * binder accepts their names. They are accepted even if the module is absent, because applications
 * often share their configuration. The starter does not use the values.
 */
public record ExtensionProperties(Bridge bridge, Sites sites) {

    record Bridge(
            String eureka,
            String consul,
            String dns,
            String prometheus,
            List<String> open,
            String tokenFile,
            String tlsCertificate,
            String tlsKey,
            List<String> copyFrom,
            List<String> noProbe,
            String datacenter,
            String domain) {}

    record Sites(
            String enabled,
            String name,
            String listen,
            String address,
            String weightFile,
            String tlsCertificate,
            String tlsKey,
            String tlsTrust,
            List<Link> links) {}

    record Link(
            String site,
            List<String> url,
            String keyFile,
            List<String> export,
            @Name("import") List<String> imports,
            List<String> failover) {}
}
