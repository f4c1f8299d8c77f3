/**
 * The health indicator and the endpoint for Actuator. Spring Security can refer to the endpoint by its class:
 *
 * <pre>{@code
 * requests.requestMatchers(EndpointRequest.to(GossipEndpoint.class)).hasRole("OPERATOR");
 * }</pre>
 */
@NullMarked
package io.gossipdiscovery.spring.actuator;

import org.jspecify.annotations.NullMarked;
