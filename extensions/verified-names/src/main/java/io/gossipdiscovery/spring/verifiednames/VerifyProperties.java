package io.gossipdiscovery.spring.verifiednames;

import io.gossipdiscovery.spring.spi.InvalidGossipPropertyException;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

import java.util.List;

/**
 * The settings under {@code gossip.discovery.security.verify}. A setting that is missing is empty.
 *
 * @param bundle the name of the SSL bundle
 * @param name the URI or DNS name that a certificate must have, with {@code {service}} in it
 * @param except the services that are called without the check
 * @param allowPlaintext the services whose instances are checked only if they announce TLS
 */
record VerifyProperties(
        String bundle, String name, List<String> except, List<String> allowPlaintext) {

    static final String PREFIX = "gossip.discovery.security.verify";

    static VerifyProperties of(Environment environment) {
        Binder binder = Binder.get(environment);
        return new VerifyProperties(
                binder.bind(PREFIX + ".bundle", String.class).orElseGet(() -> ""),
                binder.bind(PREFIX + ".name", String.class).orElseGet(() -> ""),
                services(binder, PREFIX + ".except"),
                services(binder, PREFIX + ".allow-plaintext"));
    }

    private static List<String> services(Binder binder, String property) {
        List<String> names =
                binder.bind(property, Bindable.listOf(String.class)).orElseGet(List::of).stream()
                        .map(String::strip)
                        .toList();
        for (String name : names) {
            if (name.contains("*") || name.contains(" ")) {
                throw new InvalidGossipPropertyException(
                        property,
                        "contains '" + name + "', which is not the name of a service",
                        "List the full name of each service, separated by commas.");
            }
        }
        return names;
    }
}
