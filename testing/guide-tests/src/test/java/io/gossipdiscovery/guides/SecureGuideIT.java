package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;
import static io.gossipdiscovery.guides.Network.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("guides")
class SecureGuideIT extends GuideWalkthrough {

    SecureGuideIT() {
        super("secure.md");
    }

    @Test
    void noCallFailsWhileTheKeyChangesAndTlsIsIntroduced() {
        Machine admin = on("10.0.0.1");
        admin.run(page.block("chmod"));
        admin.run(page.block("openssl req"));
        String cluster = page.block("security.key-file").text();
        Server orders = on("10.0.0.9").startApplication("orders", Set.of(STARTER), cluster);
        Server shop = on("10.0.0.8")
                .startApplication(
                        "shop",
                        Set.of(STARTER),
                        cluster,
                        page.block("truststore").text(),
                        "calls: orders");
        shop.awaitAnswersFrom("http://10.0.0.9");
        admin.check(page.block("actuator/health"));
        assertThat(admin.run(page.block("gossip services"))).contains("orders", "shop");

        changeKey(admin);

        network.resolve("a.orders.shop.internal", 8080, "10.0.0.10");
        on("10.0.0.10")
                .startApplication(
                        "orders",
                        Set.of(STARTER),
                        cluster,
                        page.block("server.ssl").text());
        shop.awaitAnswersFrom("http://10.0.0.9", "https://10.0.0.10");
        orders.stop();
        shop.awaitAnswersFrom("https://10.0.0.10");
        shop.assertNoCallFailed();
    }

    private void changeKey(Machine admin) {
        String members = "gossip members --cluster shop --seed 10.0.0.8 --key-file ";
        String health = page.block("actuator/health").text();
        admin.check(page.block("both.key"));
        for (String keys : List.of("old.key new.key", "new.key old.key", "new.key")) {
            String keysBefore = admin.run(health).split("membersWithoutLastKey")[0];
            admin.run(page.block("cat " + keys + " > cluster.key"));
            eventually(() ->
                    assertThat(admin.run(health)).doesNotStartWith(keysBefore).endsWith("[]}"));
        }
        admin.run(members + "read-only.key");
        assertThat(admin.attempt(members + "old.key").exitCode()).isNotZero();
    }
}
