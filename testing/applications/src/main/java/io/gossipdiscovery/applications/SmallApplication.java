package io.gossipdiscovery.applications;

import jakarta.servlet.GenericServlet;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportSelector;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.AnnotationAttributes;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.web.client.RestClient;

/**
 * An application that answers with its port. It starts much faster than {@link Applications.WebApplication}, because it
 * has only our auto-configurations, Tomcat and health. A test of how we fit among the other auto-configurations needs
 * the full application.
 */
@Configuration(proxyBeanMethods = false)
@Import(SmallApplication.Basics.class)
public class SmallApplication {
    /** Returns the sources of a small application. */
    public static Class<?>[] small(Class<?>... further) {
        return prepend(SmallApplication.class, further);
    }

    /** Adds Spring Cloud's discovery clients, its load balancer and a registry of meters. */
    public static Class<?>[] smallCaller(Class<?>... further) {
        return small(prepend(Calls.Source.class, further));
    }

    /** Adds to those of a caller what serves health, meters and our endpoint. */
    public static Class<?>[] smallWithEndpoints(Class<?>... further) {
        return smallCaller(prepend(Endpoints.Source.class, further));
    }

    private static Class<?>[] prepend(Class<?> first, Class<?>[] rest) {
        return Stream.concat(Stream.of(first), Stream.of(rest)).toArray(Class<?>[]::new);
    }

    @Bean
    ServletRegistrationBean<PortServlet> portServlet() {
        return new ServletRegistrationBean<>(new PortServlet(), "/port");
    }

    static final class PortServlet extends GenericServlet {
        private static final long serialVersionUID = 1;

        @Override
        public void service(ServletRequest request, ServletResponse response) throws IOException {
            response.getWriter().print(request.getLocalPort());
        }
    }

    static final class Basics extends Selection {
        Basics() {
            super(
                    "gossipdiscovery\\.spring\\.(?!bus).*", // ours for the bus needs that of Spring
                    "cloud\\.(client\\.serviceregistry|commons\\.util)\\..*",
                    "ConfigurationProperties|PropertyPlaceholder|Lifecycle|ApplicationAvailability",
                    "TomcatServletWebServer|ServletWebServerFactory",
                    "Endpoint|HealthEndpoint|HealthContributor|HealthContributorRegistry",
                    "AvailabilityProbes|AvailabilityHealthContributor");
        }
    }

    static final class Calls extends Selection {
        /** As a direct member of the application, Spring would always use it. */
        @Configuration(proxyBeanMethods = false)
        @Import(Calls.class)
        static class Source {
            @Bean
            @LoadBalanced
            RestClient.Builder restClientBuilder() {
                return RestClient.builder();
            }
        }

        Calls() {
            super("cloud\\.(client|loadbalancer)\\..*", "Metrics|CompositeMeterRegistry|SimpleMetricsExport");
        }
    }

    static final class Endpoints extends Selection {
        @Configuration(proxyBeanMethods = false)
        @Import(Endpoints.class)
        static class Source {}

        Endpoints() {
            super(
                    "DispatcherServlet|WebMvc|HttpMessageConverters|Jackson",
                    "WebEndpoint|ManagementContext|ServletManagementContext|JacksonEndpoint",
                    "MetricsEndpoint|PrometheusMetricsExport|EnvironmentEndpoint");
        }
    }

    /** Selects auto-configurations by the ends of their names, because Spring Boot 3 has them in other packages. */
    abstract static class Selection extends AutoConfigurationImportSelector {
        private final Pattern selected;

        Selection(String... names) {
            selected = Pattern.compile(".*\\.(" + String.join("|", names) + ")AutoConfiguration");
        }

        @Override
        protected List<String> getCandidateConfigurations(
                AnnotationMetadata source, @Nullable AnnotationAttributes attributes) {
            return super.getCandidateConfigurations(source, attributes).stream()
                    .filter(selected.asMatchPredicate())
                    .toList();
        }

        /** Stands in for those of {@code @EnableAutoConfiguration}. */
        @Override
        protected AnnotationAttributes getAttributes(AnnotationMetadata source) {
            return new AnnotationAttributes(Map.of("exclude", new String[0], "excludeName", new String[0]));
        }
    }
}
