package io.gossipdiscovery.spring.internal.registration;

import io.gossipdiscovery.model.InstanceStatus;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.endpoint.ServiceRegistryEndpoint;

import java.util.function.Consumer;

/**
 * Makes {@code /actuator/serviceregistry} change the status in gossip too, if Spring Cloud has
 * given that endpoint to another registry.
 */
public final class StatusInBothRegistries implements BeanPostProcessor {
    private final BeanFactory beans;

    public StatusInBothRegistries(BeanFactory beans) {
        this.beans = beans;
    }

    @Override
    @SuppressWarnings("unchecked") // The endpoint makes the same assumption about its two beans.
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean.getClass() != ServiceRegistryEndpoint.class) {
            return bean;
        }
        ServiceRegistry<?> other = beans.getBeanProvider(ServiceRegistry.class).getIfUnique();
        Registration registration = beans.getBeanProvider(Registration.class).getIfUnique();
        if (other == null || other instanceof GossipServiceRegistry || registration == null) {
            return bean;
        }
        ServiceRegistryEndpoint endpoint =
                new ServiceRegistryEndpoint(
                        new Both((ServiceRegistry<Registration>) other, this::setHere));
        endpoint.setRegistration(registration);
        return endpoint;
    }

    /** UP ends the override: Consul has no other way to end it, and readiness must count again. */
    private void setHere(String status) {
        boolean isEnd =
                status.equalsIgnoreCase(InstanceStatus.UP.name())
                        || status.equalsIgnoreCase(GossipServiceRegistry.CANCEL_OVERRIDE);
        String own =
                isEnd
                        ? GossipServiceRegistry.CANCEL_OVERRIDE
                        : GossipServiceRegistry.parse(status).orElse(InstanceStatus.UNKNOWN).name();
        beans.getBeanProvider(GossipAutoServiceRegistration.class)
                .ifAvailable(registration -> registration.setStatus(own));
    }

    private record Both(ServiceRegistry<Registration> other, Consumer<String> gossip)
            implements ServiceRegistry<Registration> {
        /** If the other registry cannot be reached, the status still changes in gossip. */
        @Override
        public void setStatus(Registration registration, String status) {
            try {
                other.setStatus(registration, status);
            } catch (RuntimeException e) {
                if (!(e instanceof IllegalArgumentException)) {
                    gossip.accept(status);
                }
                throw e;
            }
            gossip.accept(status);
        }

        @Override
        public <T> T getStatus(Registration registration) {
            return other.getStatus(registration);
        }

        @Override
        public void register(@Nullable Registration registration) {
            other.register(registration);
        }

        @Override
        public void deregister(@Nullable Registration registration) {
            other.deregister(registration);
        }

        @Override
        public void close() {
            other.close();
        }
    }
}
