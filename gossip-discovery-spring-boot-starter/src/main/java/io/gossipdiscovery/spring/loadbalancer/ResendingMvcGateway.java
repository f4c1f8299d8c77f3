package io.gossipdiscovery.spring.loadbalancer;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;
import org.springframework.web.servlet.function.support.RouterFunctionMapping;

/** Retries Spring Cloud Gateway (WebMVC) requests that could not connect, on all routes. */
public final class ResendingMvcGateway implements SmartInitializingSingleton {
    private final RouterFunctionMapping routes;
    private final Resender resender;

    public ResendingMvcGateway(RouterFunctionMapping routes, Resender resender) {
        this.routes = routes;
        this.resender = resender;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void afterSingletonsInstantiated() {
        RouterFunction<ServerResponse> all =
                (RouterFunction<ServerResponse>) routes.getRouterFunction();
        if (all != null) {
            routes.setRouterFunction(
                    all.filter(
                            (request, next) ->
                                    resender.send(
                                            () -> next.handle(request),
                                            () -> next.handle(request))));
        }
    }
}
