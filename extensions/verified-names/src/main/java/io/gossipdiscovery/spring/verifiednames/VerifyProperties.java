package io.gossipdiscovery.spring.verifiednames;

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
 */
record VerifyProperties(String bundle, String name, List<String> except) {

    static final String PREFIX = "gossip.discovery.security.verify";

    static VerifyProperties of(Environment environment) {
        Binder binder = Binder.get(environment);
        return new VerifyProperties(
                binder.bind(PREFIX + ".bundle", String.class).orElseGet(() -> ""),
                binder.bind(PREFIX + ".name", String.class).orElseGet(() -> ""),
                binder.bind(PREFIX + ".except", Bindable.listOf(String.class)).orElseGet(List::of));
    }
}
