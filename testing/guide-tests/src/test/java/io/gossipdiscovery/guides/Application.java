package io.gossipdiscovery.guides;

import jakarta.servlet.http.HttpServletRequest;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/**
 * Stands for the reader's application, and knows no registry. If the setting {@code calls} names a
 * service, it calls that service continuously and prints each result.
 */
@RestController
@EnableAutoConfiguration
public class Application {
    static final String CALL = "call: ";
    static final String FAILED = "failed: ";

    private final ApplicationContext context;

    Application(ApplicationContext context) {
        this.context = context;
    }

    public static void main(String[] arguments) {
        ApplicationContext context = SpringApplication.run(Application.class, arguments);
        String service = context.getEnvironment().getProperty("calls");
        if (service != null) {
            Application application = context.getBean(Application.class);
            Executors.newSingleThreadScheduledExecutor()
                    .scheduleWithFixedDelay(
                            () -> System.out.println(CALL + application.call(service)), 0, 40, TimeUnit.MILLISECONDS);
        }
    }

    /** Not a default candidate, because Eureka's client would use it to call its server. */
    @Bean(defaultCandidate = false)
    @LoadBalanced
    static RestClient.Builder loadBalanced(RestClientBuilderConfigurer configurer) {
        return configurer.configure(RestClient.builder());
    }

    @GetMapping("/origin")
    String origin(HttpServletRequest request) {
        return request.getScheme() + "://" + request.getLocalAddr();
    }

    @GetMapping("/call/{service}")
    String call(@PathVariable("service") String service) {
        try {
            RestClient client =
                    context.getBean("loadBalanced", RestClient.Builder.class).build();
            return client.get().uri("http://" + service + "/origin").retrieve().body(String.class);
        } catch (RuntimeException e) {
            return FAILED + e;
        }
    }
}
