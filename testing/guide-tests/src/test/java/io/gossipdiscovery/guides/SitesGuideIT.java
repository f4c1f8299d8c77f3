package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;
import static io.gossipdiscovery.guides.Network.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
class SitesGuideIT extends GuideWalkthrough {
    private static final String EAST = "http://10.1.0.11";
    private static final String WEST = "http://10.2.0.11";

    SitesGuideIT() {
        super("sites.md");
    }

    @Test
    void callsFailOverAndReturnWithoutAFailure() {
        closeFirewalls("10.1.0.", "10.2.0.");
        closeFirewalls("10.2.0.", "10.1.0.");
        Machine caller = on("10.1.0.12");
        caller.run(page.block("openssl rand"));
        on("10.1.0.1").start(page.block("--site east"));
        on("10.1.0.2").start(page.block("--site east"));
        Server firstLink = on("10.2.0.1").start(page.block("--site west"));
        Server secondLink = on("10.2.0.2").start(page.block("--site west"));
        String east = page.block("cluster: east").text();
        Server orders = on("10.1.0.11").startApplication("orders", Set.of(STARTER), east);
        on("10.2.0.11")
                .startApplication(
                        "orders", Set.of(STARTER), page.block("cluster: west").text());
        Server shop = caller.startApplication(
                "shop",
                Set.of(STARTER),
                east,
                page.block("load-balancer.enabled").text(),
                "calls: orders");
        shop.awaitAnswersFrom(EAST);
        caller.check(page.block("gossip sites --"));
        awaitLinksOfWest();
        eventually(() -> assertThat(caller.run("curl -fsS localhost:8080/call/orders--west"))
                .isEqualTo(WEST));

        orders.stop();
        shop.awaitAnswersFrom(WEST);
        caller.check(page.block("gossip sites west"));

        Server returned = on("10.1.0.11").startApplication("orders", Set.of(STARTER), east);
        shop.awaitAnswersFrom(EAST);

        restartWithWeight(firstLink, on("10.2.0.1"));
        restartWithWeight(secondLink, on("10.2.0.2"));
        on("10.2.0.1").run(page.block("echo 0"));
        eventually(() -> assertThat(caller.run(page.block("gossip sites --"))).contains("west is drained"));
        shop.assertNoCallFailed();

        returned.stop();
        shop.awaitAnswersFrom(WEST); // as a last resort
    }

    private void restartWithWeight(Server link, Machine machine) {
        link.stop();
        machine.start(page.block("--site-weight-file"));
        awaitLinksOfWest();
    }

    private void awaitLinksOfWest() {
        String sites = "gossip sites --cluster west --seed 10.2.0.11 --key-file west.key";
        eventually(() -> assertThat(on("10.2.0.11").run(sites)).contains("2 of 2 work"));
    }

    /** Allows only the traffic in the table of the guide. */
    private void closeFirewalls(String site, String otherSite) {
        for (int host : List.of(1, 2, 11, 12)) {
            on(site + host)
                    .allowOnly(
                            "ip saddr %s0/16 udp dport 7946".formatted(site),
                            "ip saddr %s0/16 tcp dport 7946".formatted(site),
                            "ip saddr { %s1, %<s2 } tcp dport 7950".formatted(otherSite),
                            "tcp dport 8080");
        }
    }
}
