package example;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** An application that knows no particular registry, and says what Spring has made of it. */
@SpringBootApplication
@RestController
public class Swapped {
    static final Map<String, Integer> BODY = Map.of("books", 2);

    private final ConfigurableApplicationContext context;

    Swapped(
            ConfigurableApplicationContext context,
            DiscoveryClient client,
            Registration registration,
            ServiceRegistry<?> registry) {
        this.context = context;
    }

    public static void main(String[] args) {
        SpringApplication.run(Swapped.class, args);
    }

    @GetMapping("/facts")
    String facts() throws ReflectiveOperationException {
        Set<String> facts = new TreeSet<>();
        ConditionEvaluationReport.get(context.getBeanFactory())
                .getConditionAndOutcomesBySource()
                .forEach(
                        (source, outcomes) -> {
                            String type = source.replaceFirst("[#$].*", "");
                            if (outcomes.isFullMatch() && context.containsBean(type)) {
                                facts.add("configuration " + source);
                            }
                        });
        List<?> converters = converters();
        for (int i = 0; i < converters.size(); i++) {
            facts.add("converter " + i + " " + converters.get(i).getClass().getName());
        }
        return String.join("\n", facts);
    }

    private List<?> converters() throws ReflectiveOperationException {
        if (context.containsBean("serverCodecConfigurer")) {
            return context.getBean(ServerCodecConfigurer.class).getWriters().stream()
                    .map(
                            it ->
                                    it instanceof org.springframework.http.codec.EncoderHttpMessageWriter<?> writer
                                            ? writer.getEncoder()
                                            : it)
                    .toList();
        }
        Object adapter = context.getBean("requestMappingHandlerAdapter");
        return (List<?>) adapter.getClass().getMethod("getMessageConverters").invoke(adapter);
    }
}
