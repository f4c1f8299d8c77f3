package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;
import static io.gossipdiscovery.guides.Network.eventually;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("guides")
class PlainJavaGuideIT extends GuideWalkthrough {

    @Test
    void aProgramMadeOfAllBlocksJoinsASpringApplication() throws IOException {
        List<String> running = List.of("builder()", "node.register", "node.joined", "node.watch", "messaging()");
        // Reading from this named pipe blocks until the test writes to it.
        on("10.0.0.9").run("mkfifo stop");
        String untilStopped = "java.nio.file.Files.readAllLines(Path.of(\"stop\"));";
        ExampleCode.statements(
                        text("import static"),
                        text(running.toArray(String[]::new)) + untilStopped + text("node.drain", "NodeReader"))
                .build(network, "cart.jar", Set.of(STARTER));
        on("10.0.0.8").run(CREATE_KEY);
        Machine second = on("10.0.0.9");
        Server orders = on("10.0.0.8")
                .startApplication(
                        "orders",
                        Set.of(STARTER),
                        text("cluster: shop"),
                        "calls: orders",
                        "logging.level.io.gossipdiscovery.internal.node.Node: debug");
        orders.awaitAnswersFrom("http://10.0.0.8");

        Server cart = second.start("java -jar cart.jar");
        eventually(() -> running.forEach(it -> guide.block(it).assertSampleIsIn(cart.output())));

        second.run("echo > stop");
        orders.awaitOutput("cart at 10.0.0.9:8080 left");
        eventually(() -> guide.block("NodeReader").assertSampleIsIn(cart.output()));
    }
}
