package io.gossipdiscovery.spring.autoconfigure;

import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;

/**
 * Matches if this application has something to register: it is a web application, or {@code
 * registration.port} or {@code services} is set.
 */
final class OnRegistrationCondition extends AnyNestedCondition {
    OnRegistrationCondition() {
        super(ConfigurationPhase.REGISTER_BEAN);
    }

    @ConditionalOnWebApplication
    static final class WebServer {}

    @ConditionalOnProperty("gossip.discovery.registration.port")
    static final class Port {}

    @ConditionalOnProperty("gossip.discovery.services[0].name")
    static final class Services {}
}
