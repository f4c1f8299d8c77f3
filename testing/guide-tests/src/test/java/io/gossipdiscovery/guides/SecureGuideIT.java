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

    @Test
    void noCallFailsWhileTheKeyChangesAndTlsIsIntroduced() {
        Machine admin = on("10.0.0.1");
        admin.run(guide.block("chmod"));
        admin.run(guide.block("openssl req"));
        String cluster = text("security.key-file", "show-details");
        Server orders = on("10.0.0.9").startApplication("orders", Set.of(STARTER), cluster);
        Server shop = on("10.0.0.8")
                .startApplication(
                        "shop",
                        Set.of(STARTER),
                        cluster,
                        guide.block("truststore").text(),
                        "calls: orders");
        shop.awaitAnswersFrom("http://10.0.0.9");
        assertThat(admin.run(guide.block("gossip services"))).contains("orders", "shop");

        changeKey(admin);

        network.resolve("a.orders.shop.internal", 8080, "10.0.0.10");
        on("10.0.0.10")
                .startApplication(
                        "orders",
                        Set.of(STARTER),
                        cluster,
                        guide.block("server.ssl").text());
        shop.awaitAnswersFrom("http://10.0.0.9", "https://10.0.0.10");
        orders.stop();
        shop.awaitAnswersFrom("https://10.0.0.10");
        shop.assertNoCallFailed();
    }

    private void changeKey(Machine admin) {
        String members = "gossip members --cluster shop --seed 10.0.0.8 --key-file ";
        String health = guide.block("actuator/health").text();
        admin.check(guide.block("both.key"));
        for (String keys : List.of("old.key new.key", "new.key old.key", "new.key")) {
            String keysBefore = admin.run(health).split("membersWithoutLastKey")[0];
            admin.run(guide.block("cat " + keys + " > cluster.key"));
            eventually(() ->
                    assertThat(admin.run(health)).doesNotStartWith(keysBefore).endsWith("[]}"));
            if (keys.contains("old.key")) {
                admin.run(guide.block("actuator/health"));
            }
        }
        admin.run(members + "read-only.key");
        assertThat(admin.attempt(members + "old.key").exitCode()).isNotZero();
    }
}
