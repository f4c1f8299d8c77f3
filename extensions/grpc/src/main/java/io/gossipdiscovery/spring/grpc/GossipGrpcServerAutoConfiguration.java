package io.gossipdiscovery.spring.grpc;

import io.gossipdiscovery.spring.autoconfigure.ConditionalOnGossipDiscoveryEnabled;
import io.gossipdiscovery.spring.serviceregistry.RegisteredServer;
import io.grpc.BindableService;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;

/**
 * Registers the gRPC server of Spring gRPC. An auto-configuration that defines the application's
 * only gRPC service must run before this one.
 *
 * @since 0.1.0
 */
// This is deliberately not ordered after Spring Boot's gRPC server configuration, because that
// would make Boot's configuration run earlier than usual.
@AutoConfiguration(beforeName = "io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration")
@ConditionalOnClass({RegisteredServer.class, GrpcServerLifecycle.class})
@ConditionalOnGossipDiscoveryEnabled
@ConditionalOnProperty(name = "spring.grpc.server.enabled", matchIfMissing = true)
@ConditionalOnBean(value = BindableService.class, search = SearchStrategy.CURRENT)
public final class GossipGrpcServerAutoConfiguration {
    @Bean("gossip.grpcServer")
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    RegisteredGrpcServer gossipGrpcServer(ApplicationContext context) {
        return new RegisteredGrpcServer(context);
    }

    @Bean("gossip.grpcServerPhase")
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    static ServerPhasePostProcessor gossipGrpcServerPhase() {
        return new ServerPhasePostProcessor();
    }
}
