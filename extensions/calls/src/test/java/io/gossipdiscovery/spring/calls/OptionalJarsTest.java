package io.gossipdiscovery.spring.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.catalina.webresources.TomcatURLStreamHandlerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;

/**
 * Starts applications without an optional library. Each loads all its classes again, which takes
 * some seconds.
 */
@Tag("slow")
@Tag("release")
class OptionalJarsTest {

    @ParameterizedTest
    @CsvSource({
        "spring-boot-.*actuator|spring-boot-.*metrics, gossip.serviceBalancers, gossip.servletRequestHandler",
        "micrometer-(core|jakarta9|registry-prometheus), gossip.servletRequestHandler, gossip.callMeters",
        "spring-cloud-(starter-)?loadbalancer, gossip.servletRequestHandler, gossip.serviceBalancers",
        "spring-webflux|spring-boot-.*(flux|webclient), gossip.serviceBalancers, gossip.webClientFilter",
        "spring-boot-(web-server|tomcat|web|.*webmvc)|tomcat-embed|jakarta.servlet"
                + "|spring-web(mvc|flux),"
                + " gossip.serviceBalancers, gossip.servletRequestHandler",
        // No HTTP at all, as in an application with only gRPC.
        "spring-boot-(web-server|tomcat|.*(web|http|rest|servlet|reactor).*)|tomcat-embed|jakarta.servlet"
                + "|spring-web(mvc|flux)?|spring-cloud-(.*feign|gateway|config)|feign|reactor-netty,"
                + " gossip.serviceBalancers, gossip.servletRequestHandler"
    })
    void anApplicationStartsWithoutOptionalLibraries(String jars, String there, String missing) throws Exception {
        List<String> beans = run(jars);

        assertThat(beans).contains("gossip.calls", there).doesNotContain(missing);
    }

    @Test
    void withAllJarsEverythingIsThere() throws Exception {
        assertThat(run("none"))
                .contains(
                        "gossip.servletRequestHandler",
                        "gossip.callMeters",
                        "gossip.serviceBalancers",
                        "gossip.webClientFilter");
    }

    @SuppressWarnings("unchecked")
    private static List<String> run(String jars) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader isolated = new URLClassLoader(urls(jars), ClassLoader.getPlatformClassLoader())) {
            thread.setContextClassLoader(isolated);
            return (List<String>) isolated.loadClass(Application.class.getName())
                    .getDeclaredMethod("beans")
                    .invoke(null);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static URL[] urls(String jars) throws MalformedURLException {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            File file = new File(entry);
            if (!file.getName().matches("(.*-)?(" + jars + ")-.*\\.jar")) {
                urls.add(file.toURI().toURL());
            }
        }
        return urls.toArray(URL[]::new);
    }

    /** Loaded by the class loader that lacks the jars. */
    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    public static class Application {
        private static final String TOMCAT_URLS = "org.apache.catalina.webresources.TomcatURLStreamHandlerFactory";

        /** Starts and stops the application, and returns the names of its beans. */
        public static List<String> beans() {
            if (ClassUtils.isPresent(TOMCAT_URLS, null)) {
                // Only the first Tomcat of a JVM can register its URL handler.
                TomcatURLStreamHandlerFactory.disable();
            }
            SpringApplication application = new SpringApplication(Application.class);
            application.setRegisterShutdownHook(false);
            try (ConfigurableApplicationContext context = application.run(
                    "--spring.application.name=shop",
                    "--server.port=0",
                    "--gossip.discovery.load-balancer.enabled=true",
                    "--gossip.discovery.bind.port=0",
                    "--gossip.discovery.seeds=",
                    "--management.endpoints.web.exposure.include=*",
                    "--spring.main.banner-mode=off",
                    "--logging.level.root=error")) {
                return Arrays.asList(context.getBeanDefinitionNames());
            }
        }
    }
}
