package io.gossipdiscovery.internal.catalog;

import static io.gossipdiscovery.internal.catalog.Sites.imports;
import static io.gossipdiscovery.internal.catalog.Sites.link;
import static io.gossipdiscovery.model.SiteLink.State.LINKED;
import static io.gossipdiscovery.model.SiteLink.State.SILENT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.swim.message.MetadataCodec;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.SiteLink;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

class SiteCatalogTest {
    private static final Instance LOCAL = Instance.of("orders", "orders-1", "eu-1", 8080);
    private static final NodeId NODE = TestNode.nodeId(2, 1);

    private final Sites eu = new Sites(1);

    @Test
    void sitesAreListedInTheirOrderAndTheirRecordsAreNoService() {
        eu.hold(2, imports("us", 1), link("ap", SILENT), link("us", LINKED));

        assertThat(eu.catalog().home()).contains("eu");
        assertThat(eu.catalog().sites()).extracting(Site::name).containsExactly("us", "ap");
        assertThat(us().services()).containsExactly("orders--us");
        assertThat(us().roundTrip()).contains(Duration.ofMillis(80));
        assertThat(eu.catalog().sites().get(1).problems()).containsExactly("ap does not answer");
        assertThat(eu.catalog().services()).containsExactly("orders", "orders--us");
    }

    @Test
    void aNameThatIsImportedOnlyForFailOverCanBeCalledButIsNotListed() {
        Instance only = imports("us", 1).get(0).withMetadata(Map.of(Site.FAIL_OVER, Site.UNLISTED));
        Instance ledger = Instance.of("ledger--us", "ledger-1", "us-9", 8080);
        eu.hold(2, List.of(only, ledger), link("us", LINKED));

        assertThat(eu.catalog().services()).containsExactly("ledger--us", "orders");
        assertThat(eu.catalog().all("ORDERS--US")).hasSize(1);
        assertThat(eu.catalog().remote("ledger")).isEmpty();
    }

    @Test
    void aSiteIsLinkedWhileOneLinkNodeThatRepliesSaysSo() {
        eu.hold(2, imports("us", 2), link("us", SILENT));
        eu.hold(3, imports("us", 2), link("us", LINKED));
        assertThat(us().workingLinks()).isOne();
        assertThat(statuses()).containsExactly(MemberStatus.ALIVE, MemberStatus.ALIVE);

        eu.setStatus(3, MemberStatus.SUSPECT);
        assertThat(us().state()).isEqualTo(SILENT);
        assertThat(statuses()).containsExactly(MemberStatus.SUSPECT, MemberStatus.SUSPECT);

        eu.setStatus(3, MemberStatus.DEAD);
        eu.setStatus(2, MemberStatus.DEAD);
        assertThat(us().problems()).containsExactly("no link node of eu replies");
        assertThat(statuses()).containsExactly(MemberStatus.SUSPECT, MemberStatus.SUSPECT);
    }

    @Test
    void theDeathOfOneLinkNodeChangesNoImport() {
        eu.hold(2, imports("us", 2), link("us", LINKED));
        eu.hold(3, imports("us", 2), link("us", LINKED));

        for (MemberStatus status : List.of(MemberStatus.SUSPECT, MemberStatus.DEAD)) {
            eu.setStatus(2, status);
            assertThat(statuses()).containsExactly(MemberStatus.ALIVE, MemberStatus.ALIVE);
        }
    }

    @Test
    void anImportThatOnlyAnEndedLinkNodeHadIsNotTrusted() {
        eu.hold(2, imports("us", 2), link("us", LINKED));
        eu.setStatus(2, MemberStatus.DEAD);

        eu.hold(3, imports("us", 1), link("us", LINKED));

        assertThat(statuses()).containsExactly(MemberStatus.ALIVE, MemberStatus.SUSPECT);
    }

    @Test
    void theSiteAndItsImportsEndTogetherAfterTheLastLinkNode() {
        eu.hold(2, imports("us", 2), link("us", LINKED));
        MemberCatalog before = eu.catalog();
        eu.setStatus(2, MemberStatus.DEAD);

        MemberCatalog later =
                eu.catalog().withoutOrphans(eu.catalog().holderEndsSince(before).get(0));

        assertThat(later.sites()).isEmpty();
        assertThat(later.services()).isEmpty();
        assertThat(before.heldMissingIn(later)).as("ends in this site's history").isEmpty();
    }

    @Test
    void theNameOfTheOwnSiteMeansOnlyHereAndLeadsToNoImport() {
        eu.run(3, LOCAL);
        eu.hold(2, imports("us", 1), link("us", LINKED));

        assertThat(eu.catalog().all("Orders--EU")).isSameAs(eu.catalog().all("orders"));
        assertThat(eu.catalog().remote("orders--eu")).isEmpty();
        assertThat(eu.catalog().all("orders--us--eu")).isEmpty();
    }

    @Test
    void theNameOfTheOwnSiteOutlivesTheLinkNodes() {
        eu.run(3, LOCAL);
        eu.hold(2, List.of(), link("us", LINKED));

        eu.run(2);

        assertThat(eu.catalog().sites()).isEmpty();
        assertThat(eu.catalog().all("orders--eu")).hasSize(1);
    }

    @Test
    void aHeldNameWithTwoHyphensIsNoImportWithoutSuchASite() {
        eu.hold(2, imports("ap", 1), link("us", LINKED));

        assertThat(eu.catalog().all("orders--ap").get(0).site()).isEmpty();
        assertThat(eu.catalog().remote("orders")).isEmpty();
    }

    @Test
    void listsKeepTheirIdentityWhileOtherThingsChange() {
        eu.hold(2, imports("us", 3), link("us", LINKED), link("ap", LINKED));
        MemberCatalog before = eu.catalog();

        eu.hold(2, imports("us", 3), link("us", LINKED), link("ap", SILENT));
        eu.run(3, LOCAL);

        assertThat(eu.catalog().remote("orders")).isSameAs(before.remote("orders"));
        assertThat(eu.catalog().all("orders--us")).isSameAs(before.all("orders--us"));
    }

    @Test
    void oddNamesOfAnotherSiteDoNoHarm() {
        Instance longId = imports("us", 1).get(0).withId("x".repeat(Limits.NAME_BYTES));
        eu.hold(2, List.of(longId, longId.withService("a---us")), link("us", LINKED));

        assertThat(eu.catalog().remote("orders").get(0).instance().id()).endsWith("--us");
        assertThat(eu.catalog().remote("a-")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "site,eu",
        "site,U S",
        "home,''",
        "order,-1",
        "order,x",
        "since,1e9",
        "rtt,99999999999"
    })
    void anInvalidRecordIsIgnored(String key, String value) {
        eu.hold(2, List.of(recordWith(key, value)));

        assertThat(eu.catalog().sites()).isEmpty();
        assertThat(eu.catalog().services()).isEmpty();
    }

    @Test
    void aStateOfALaterVersionCountsAsSilent() {
        eu.hold(2, List.of(recordWith("state", "PAUSED")));

        assertThat(us().state()).isEqualTo(SILENT);
    }

    @Test
    void anyProblemFitsARecord() {
        for (String piece : List.of("\n", "\ud83d\ude00", "\ud83d")) {
            var link =
                    new SiteLink(
                            "eu",
                            "us",
                            0,
                            SILENT,
                            Instant.EPOCH,
                            Duration.ZERO,
                            piece.repeat(5000));

            assertThat(LinkRecords.read(LinkRecords.write(link, NODE.address()))).contains(link);
        }
    }

    @Test
    void linksDoNotTakeThePlacesOfImports() {
        Claims claims = new Claims(MetadataCodec::size);
        for (int i = 0; i < SiteLink.MAX_LINKS; i++) {
            hold(claims, LinkRecords.write(link("site" + i, LINKED), NODE.address()));
        }
        imports("us", Limits.HELD_INSTANCES).forEach(it -> hold(claims, it));
        hold(claims, LinkRecords.write(link("site0", SILENT), NODE.address()));

        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> hold(claims, LinkRecords.write(link("us", LINKED), NODE.address())))
                .withMessageContaining("limit of 64");
        byte[] bytes =
                MetadataCodec.encode(
                        new NodeMetadata(1, new TreeMap<>(), List.of(), claims.announced()));
        assertThat(MetadataCodec.decode(1, bytes, reason -> {}).held()).hasSize(2048 + 64);
    }

    private static void hold(Claims claims, Instance instance) {
        claims.hold(instance, Holding.ELSEWHERE, MemberCatalog.EMPTY, NODE);
    }

    private static Instance recordWith(String key, String value) {
        Instance record = LinkRecords.write(link("us", LINKED), NODE.address());
        Map<String, String> values = new HashMap<>(record.metadata());
        values.put(key, value);
        return record.withMetadata(values);
    }

    private Site us() {
        return eu.catalog().sites().get(0);
    }

    private List<MemberStatus> statuses() {
        return eu.catalog().all("orders--us").stream().map(CatalogEntry::status).toList();
    }
}
