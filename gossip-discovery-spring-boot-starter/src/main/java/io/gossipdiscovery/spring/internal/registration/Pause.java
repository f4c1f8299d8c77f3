package io.gossipdiscovery.spring.internal.registration;

import io.gossipdiscovery.model.InstanceStatus;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.cloud.context.restart.PauseHandler;
import org.springframework.cloud.context.restart.RestartEndpoint;

/** Takes the application out of service between {@code /actuator/pause} and {@code resume}. */
public final class Pause implements PauseHandler, BeanPostProcessor {
    private final BeanFactory beans;

    public Pause(BeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void pause() {
        setStatus(InstanceStatus.OUT_OF_SERVICE.name());
    }

    @Override
    public void resume() {
        setStatus(GossipServiceRegistry.CANCEL_OVERRIDE);
    }

    private void setStatus(String status) {
        beans.getBeanProvider(GossipAutoServiceRegistration.class)
                .ifAvailable(registration -> registration.setStatus(status));
    }

    /**
     * In older versions of Spring Cloud, such as 2025.0.0, the endpoint {@code resume} calls no
     * handler. An application would then stay paused.
     */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean.getClass() == RestartEndpoint.ResumeEndpoint.class
                ? new Resume(beans.getBean(RestartEndpoint.class), this)
                : bean;
    }

    static final class Resume extends RestartEndpoint.ResumeEndpoint {
        private final Pause pause;

        Resume(RestartEndpoint restart, Pause pause) {
            restart.super();
            this.pause = pause;
        }

        @Override
        @WriteOperation
        public Boolean resume() {
            if (!super.resume()) {
                pause.resume();
            }
            return true;
        }
    }
}
