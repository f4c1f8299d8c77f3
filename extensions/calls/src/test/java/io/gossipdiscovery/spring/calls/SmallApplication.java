package io.gossipdiscovery.spring.calls;

import jakarta.servlet.GenericServlet;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
 * Like {@code Applications.WebApplication}, it answers with its port and calls others by name. It starts much faster,
 * because it has only our auto-configurations, Spring Cloud's discovery and load balancer, Tomcat, health and a registry
 * of meters. A test of how we fit among the other auto-configurations needs the full application.
 */
@Configuration(proxyBeanMethods = false)
@Import(SmallApplication.Basics.class)
public class SmallApplication {
    /** Returns the sources of a small application. */
    public static Class<?>[] small(Class<?>... further) {
        return Stream.concat(Stream.of(SmallApplication.class), Stream.of(further))
                .toArray(Class<?>[]::new);
    }

    /** Returns the sources of a small application that also has Spring MVC, and serves health, meters and our endpoint. */
    public static Class<?>[] smallWithEndpoints(Class<?>... further) {
        return small(Stream.concat(Stream.of(Endpoints.Source.class), Stream.of(further))
                .toArray(Class<?>[]::new));
    }

    @Bean
    @LoadBalanced
    RestClient.Builder restClientBuilder() {
        return RestClient.builder();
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
                    "gossipdiscovery\\..*",
                    "cloud\\.(client|commons\\.util|loadbalancer)\\..*",
                    "ConfigurationProperties|PropertyPlaceholder|Lifecycle|ApplicationAvailability",
                    "TomcatServletWebServer",
                    "Endpoint|WebEndpoint|HealthEndpoint|HealthContributor|HealthContributorRegistry",
                    "AvailabilityProbes|AvailabilityHealthContributor",
                    "Metrics|CompositeMeterRegistry|SimpleMetricsExport");
        }
    }

    static final class Endpoints extends Selection {
        /** As a direct member of the application, Spring would always use it. */
        @Configuration(proxyBeanMethods = false)
        @Import(Endpoints.class)
        static class Source {}

        Endpoints() {
            super(
                    "DispatcherServlet|WebMvc|HttpMessageConverters|Jackson",
                    "ManagementContext|ServletManagementContext|JacksonEndpoint",
                    "MetricsEndpoint|PrometheusMetricsExport");
        }
    }

    /** Selects auto-configurations by the ends of their names. */
    abstract static class Selection extends AutoConfigurationImportSelector {
        private final Pattern selected;

        Selection(String... names) {
            selected = Pattern.compile(".*\\.(" + String.join("|", names) + ")AutoConfiguration");
        }

        @Override
        protected List<String> getCandidateConfigurations(AnnotationMetadata source, AnnotationAttributes attributes) {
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
