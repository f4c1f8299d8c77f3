package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.spring.spi.StatusOverride;

import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.jmx.annotation.EndpointJmxExtension;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.cloud.context.restart.RestartEndpoint.ResumeEndpoint;

/**
 * Makes sure that {@code /actuator/resume} ends a pause. In older versions of Spring Cloud, such as
 * 2025.0.0, the endpoint calls no pause handler, so the application would stay out of service.
 */
public abstract class ResumeEndpointExtension {

    private final ResumeEndpoint endpoint;
    private final StatusOverride status;

    ResumeEndpointExtension(ResumeEndpoint endpoint, StatusOverride status) {
        this.endpoint = endpoint;
        this.status = status;
    }

    @WriteOperation
    public Boolean resume() {
        if (!endpoint.resume()) {
            status.cancelOverride();
        }
        return true;
    }

    /** Applies this extension when the {@code resume} endpoint is called over HTTP. */
    @EndpointWebExtension(endpoint = ResumeEndpoint.class)
    public static final class Web extends ResumeEndpointExtension {
        public Web(ResumeEndpoint endpoint, StatusOverride status) {
            super(endpoint, status);
        }
    }

    /** The extension for JMX. */
    @EndpointJmxExtension(endpoint = ResumeEndpoint.class)
    public static final class Jmx extends ResumeEndpointExtension {
        public Jmx(ResumeEndpoint endpoint, StatusOverride status) {
            super(endpoint, status);
        }
    }
}
