package io.gossipdiscovery.spring.serviceregistry;

import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;

/**
 * Matches if this application has something to register: it is a web application, it has a {@link
 * RegisteredServer}, or {@code registration.port} or {@code services} is set.
 */
final class OnRegistrationCondition extends AnyNestedCondition {
    OnRegistrationCondition() {
        super(ConfigurationPhase.REGISTER_BEAN);
    }

    @ConditionalOnWebApplication
    static final class WebServer {}

    @ConditionalOnBean(value = RegisteredServer.class, search = SearchStrategy.CURRENT)
    static final class OtherServer {}

    @ConditionalOnProperty("gossip.discovery.registration.port")
    static final class Port {}

    @ConditionalOnProperty("gossip.discovery.services[0].name")
    static final class Services {}
}
