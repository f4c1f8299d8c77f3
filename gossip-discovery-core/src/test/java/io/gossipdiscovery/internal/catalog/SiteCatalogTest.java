package io.gossipdiscovery.internal.catalog;

import static io.gossipdiscovery.internal.catalog.Sites.imports;
import static io.gossipdiscovery.internal.catalog.Sites.link;
import static io.gossipdiscovery.model.SiteLink.State.DISCONNECTED;
import static io.gossipdiscovery.model.SiteLink.State.LINKED;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SiteCatalogTest {
    private static final Instance LOCAL = Instance.of("orders", "orders-1", "eu-1", 8080);
    private static final NodeId NODE = TestNode.nodeId(2, 1);

    private final Sites eu = new Sites(1);

    @Test
    void sitesAreListedInTheirOrder() {
        eu.register(2, imports("us", 1), link("ap", DISCONNECTED), link("us", LINKED));

        assertThat(eu.catalog().home()).contains("eu");
        assertThat(eu.catalog().sites()).extracting(Site::name).containsExactly("us", "ap");
        assertThat(us().services()).containsExactly("orders--us");
        assertThat(us().roundTrip()).contains(Duration.ofMillis(80));
        assertThat(eu.catalog().sites().get(1).problems()).containsExactly("ap does not answer");
        assertThat(eu.catalog().services()).containsExactly("orders", "orders--us");
    }

    @Test
    void aNameThatIsImportedOnlyForFailoverCanBeCalledButIsNotListed() {
        Instance only = imports("us", 1).get(0).withRemote(new Instance.Remote("us", false, true, 0));
        Instance ledger =
                Instance.of("ledger", "ledger-1", "us-9", 8080).withRemote(new Instance.Remote("us", true, false, 0));
        eu.register(2, List.of(only, ledger), link("us", LINKED));

        assertThat(eu.catalog().services()).containsExactly("ledger--us", "orders");
        assertThat(eu.catalog().all("ORDERS--US")).hasSize(1);
        assertThat(eu.catalog().remote("ledger")).isEmpty();
        assertThat(eu.catalog().all("ledger--us")).map(CatalogEntry::instance).containsExactly(ledger);
    }

    @Test
    void aSiteIsLinkedWhileOneLinkNodeThatRepliesSaysSo() {
        eu.register(2, imports("us", 2), link("us", DISCONNECTED));
        eu.register(3, imports("us", 2), link("us", LINKED));
        assertThat(us().workingLinks()).isOne();
        assertThat(states()).containsExactly(InstanceState.UP, InstanceState.UP);

        eu.setStatus(3, MemberStatus.SUSPECT);
        assertThat(us().state()).isEqualTo(DISCONNECTED);
        assertThat(states()).containsExactly(InstanceState.SITE_DISCONNECTED, InstanceState.SITE_DISCONNECTED);

        eu.setStatus(3, MemberStatus.DEAD);
        eu.setStatus(2, MemberStatus.DEAD);
        assertThat(us().problems()).containsExactly("no link node of eu replies");
        assertThat(states()).containsExactly(InstanceState.SITE_DISCONNECTED, InstanceState.SITE_DISCONNECTED);
    }

    @Test
    void theDeathOfOneLinkNodeChangesNoImport() {
        eu.register(2, imports("us", 2), link("us", LINKED));
        eu.register(3, imports("us", 2), link("us", LINKED));

        for (MemberStatus status : List.of(MemberStatus.SUSPECT, MemberStatus.DEAD)) {
            eu.setStatus(2, status);
            assertThat(states()).containsExactly(InstanceState.UP, InstanceState.UP);
        }
    }

    @Test
    void anInstanceImportedOnlyByADeadLinkNodeIsSiteDisconnected() {
        eu.register(2, imports("us", 2), link("us", LINKED));
        eu.setStatus(2, MemberStatus.DEAD);

        eu.register(3, imports("us", 1), link("us", LINKED));

        assertThat(states()).containsExactly(InstanceState.UP, InstanceState.SITE_DISCONNECTED);
    }

    @Test
    void theSuffixOfTheLocalSiteSelectsOnlyLocalInstances() {
        eu.run(3, LOCAL);
        eu.register(2, imports("us", 1), link("us", LINKED));

        assertThat(eu.catalog().all("Orders--EU")).isSameAs(eu.catalog().all("orders"));
        assertThat(eu.catalog().remote("orders--eu")).isEmpty();
        assertThat(eu.catalog().all("orders--us--eu")).isEmpty();
    }

    @Test
    void theNameOfTheOwnSiteOutlivesTheLinkNodes() {
        eu.run(3, LOCAL);
        eu.register(2, List.of(), link("us", LINKED));

        eu.run(2);

        assertThat(eu.catalog().sites()).isEmpty();
        assertThat(eu.catalog().all("orders--eu")).hasSize(1);
    }

    @Test
    void anImportIsNotListedWithoutALinkToItsSite() {
        eu.register(2, imports("ap", 1), link("us", LINKED));

        assertThat(eu.catalog().all("orders--ap")).isEmpty();
        assertThat(eu.catalog().remote("orders")).isEmpty();
        assertThat(eu.catalog().services()).isEmpty();
    }

    @Test
    void aLocalNameWithTwoHyphensStaysLocalAndDoesNotHideAnImportedService() {
        eu.run(3, LOCAL.withService("my--orders"), LOCAL.withService("orders--us"));
        eu.register(2, imports("us", 1), link("us", LINKED));

        assertThat(eu.catalog().all("my--orders")).map(CatalogEntry::site).containsExactly(Optional.empty());
        assertThat(eu.catalog().all("orders--us")).map(CatalogEntry::instance).isEqualTo(imports("us", 1));
    }

    @Test
    void sitesMayUseTheSameIds() {
        eu.run(3, LOCAL);
        eu.register(
                2, List.of(imports("ap", 1).get(0), imports("us", 1).get(0)), link("us", LINKED), link("ap", LINKED));

        assertThat(eu.catalog().all("orders")).map(it -> it.instance().name()).containsExactly("orders-1");
        assertThat(eu.catalog().remote("orders"))
                .map(it -> it.instance().name())
                .containsExactly("orders--us/orders-1", "orders--ap/orders-1");
    }

    @Test
    void theLinkOfADeadNodeIsShownOnlyWhileItHasUnconfirmedImports() {
        eu.register(2, imports("us", 1), link("us", LINKED), link("ap", LINKED));

        eu.setStatus(2, MemberStatus.DEAD);
        assertThat(eu.catalog().sites())
                .flatMap(Site::links)
                .containsExactly(new Site.Link(NODE, false, link("us", LINKED)));

        eu.register(3, imports("us", 1), link("us", LINKED));
        assertThat(eu.catalog().sites())
                .flatMap(Site::links)
                .extracting(Site.Link::isReplying)
                .containsExactly(true);
    }

    @Test
    void listsKeepTheirIdentityWhileOtherThingsChange() {
        eu.register(2, imports("us", 3), link("us", LINKED), link("ap", LINKED));
        CatalogSnapshot before = eu.catalog();

        eu.register(2, imports("us", 3), link("us", LINKED), link("ap", DISCONNECTED));
        eu.run(3, LOCAL);

        assertThat(eu.catalog().remote("orders")).isSameAs(before.remote("orders"));
        assertThat(eu.catalog().all("orders--us")).isSameAs(before.all("orders--us"));
    }

    private Site us() {
        return eu.catalog().sites().get(0);
    }

    private List<InstanceState> states() {
        return eu.catalog().all("orders--us").stream().map(CatalogEntry::state).toList();
    }
}
