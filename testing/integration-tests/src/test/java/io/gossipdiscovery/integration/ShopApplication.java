package io.gossipdiscovery.integration;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Returns the port of its web server, or what it receives. */
@RestController
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class ShopApplication {
    @Autowired
    private Environment environment;

    /** Keeps this application from closing the connections of others in this JVM when it stops. */
    @Bean
    ReactorResourceFactory ownReactorResources() {
        ReactorResourceFactory resources = new ReactorResourceFactory();
        resources.setUseGlobalResources(false);
        return resources;
    }

    @GetMapping("/port")
    String port() {
        return environment.getRequiredProperty("local.server.port");
    }

    @PostMapping("/echo")
    String echo(@RequestBody String body) {
        return body;
    }
}
