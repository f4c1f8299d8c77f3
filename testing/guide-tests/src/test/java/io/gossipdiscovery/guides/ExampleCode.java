package io.gossipdiscovery.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** Compiles the Java blocks of a page, after adding what the reader's IDE would add. */
final class ExampleCode {
    private static final Pattern PUBLIC_CLASS = Pattern.compile("public class (\\w+)");
    private static final String CORE_IMPORTS = """
        import static java.nio.charset.StandardCharsets.UTF_8;
        import io.gossipdiscovery.*;
        import io.gossipdiscovery.catalog.*;
        import io.gossipdiscovery.config.*;
        import io.gossipdiscovery.model.*;
        import io.gossipdiscovery.routing.*;
        import java.net.URI;
        import java.nio.file.Path;
        import java.time.Duration;
        import java.util.*;
        import java.util.concurrent.*;
        """;
    private static final String SPRING_IMPORTS = """
        import io.gossipdiscovery.spring.discovery.*;
        import io.gossipdiscovery.spring.events.*;
        import io.gossipdiscovery.spring.serviceregistry.*;
        import org.springframework.beans.factory.annotation.Value;
            import org.springframework.boot.*;
        import org.springframework.boot.autoconfigure.SpringBootApplication;
        import org.springframework.boot.restclient.RestTemplateBuilder;
        import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
        import org.springframework.cloud.client.ServiceInstance;
        import org.springframework.cloud.client.discovery.DiscoveryClient;
        import org.springframework.cloud.client.loadbalancer.LoadBalanced;
        import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
        import org.springframework.context.annotation.*;
        import org.springframework.context.event.EventListener;
            import org.springframework.core.annotation.Order;
            import org.springframework.core.env.Environment;
            import org.springframework.security.config.Customizer;
            import org.springframework.security.config.annotation.web.builders.HttpSecurity;
            import org.springframework.security.core.userdetails.*;
            import org.springframework.security.provisioning.InMemoryUserDetailsManager;
            import org.springframework.security.authentication.UserDetailsRepositoryReactiveAuthenticationManager;
            import org.springframework.security.config.web.server.ServerHttpSecurity;
            import org.springframework.security.web.SecurityFilterChain;
            import org.springframework.security.web.server.SecurityWebFilterChain;
            import org.springframework.security.web.server.util.matcher.ServerWebExchangeMatchers;
        import org.springframework.web.bind.annotation.*;
        import org.springframework.web.client.*;
        import org.springframework.web.service.annotation.GetExchange;
        import org.springframework.web.service.registry.ImportHttpServices;
        """;

    private final String source;

    private ExampleCode(String source) {
        this.source = "package com.example;\n" + source;
    }

    /** A complete source file, which gets nothing but its package. */
    static ExampleCode file(String source) {
        return new ExampleCode(source);
    }

    /** The statements of a main method. */
    static ExampleCode statements(String imports, String statements) {
        return file(imports
                + "public class Main { public static void main(String[] args) throws Exception {\n"
                + statements
                + "}}");
    }

    /**
     * A Spring Boot application with these methods in its main class, and these types beside it.
     */
    static ExampleCode application(String methods, String types) {
        return file(CORE_IMPORTS + SPRING_IMPORTS + """
        @SpringBootApplication
        public class Main {
            public static void main(String[] args) { SpringApplication.run(Main.class, args); }
            %s
        }
        """.formatted(methods) + types);
    }

    /** Writes an executable jar with this name to the network's directory. */
    void build(Network network, String jar, Set<Dependency> dependencies, String... settings) throws IOException {
        String main =
                PUBLIC_CLASS.matcher(source).results().findFirst().orElseThrow().group(1);
        Path classes = Files.createTempDirectory(network.directory(), "classes");
        Path file = Files.writeString(classes.resolve(main + ".java"), source);
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(null, errors, errors, "-proc:none", "-parameters", "-d", classes.toString(), file.toString());
        assertThat(exitCode).as("%s", errors).isZero();
        ApplicationJar.write(
                network.directory().resolve(jar),
                "com.example." + main,
                classes.toUri() + " " + ApplicationJar.classPath(dependencies),
                String.join("\n---\n", settings));
    }
}
