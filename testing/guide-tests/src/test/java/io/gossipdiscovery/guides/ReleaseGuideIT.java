package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("guides")
class ReleaseGuideIT extends GuideWalkthrough {

    /** Answers callers with an error until the warm-up has called it. */
    private static final String ORDERS = """
        @RestController
        class Orders {
            volatile boolean isWarm;
            @GetMapping("/orders") void orders() { isWarm = true; }
            @GetMapping("/origin") String origin() { if (isWarm) return "warm"; throw new IllegalStateException(); }
        }
        """;

    ReleaseGuideIT() {
        super("release.md");
    }

    @Test
    void aNewVersionIsWarmBeforeItGetsCalls() throws IOException {
        ExampleCode.application(text("ApplicationRunner"), ORDERS)
                .build(network, "orders.jar", Set.of(STARTER), "spring.application.name: orders");
        Machine machine = on("10.0.0.8");
        machine.start(page.block("SPRING_APPLICATION_VERSION"));
        machine.check(page.block("gossip wait"));

        Server shop = machine.startApplication("shop", Set.of(STARTER), text("eager-load"), "calls: orders");

        shop.awaitAnswersFrom("warm");
        assertThat(shop.output()).doesNotContain(Application.FAILED);
    }
}
