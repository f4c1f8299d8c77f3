package io.gossipdiscovery.sites.internal.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class IngressTest {
    @ParameterizedTest
    @CsvSource({"1,1", "15,15", "16,16", "31,16", "32,32", "2000,1024"})
    void aLargeNumberOfInstancesIsRoundedDown(int instances, int announced) {
        var node = new NodeId(Address.parse("10.0.0.1:7946"), 1);
        var entry = new CatalogEntry(
                node, Instance.of("orders", "one", "10.0.0.1", 80), InstanceState.UP, true, false, Optional.empty());

        Instance ingress = new Ingress("https://eu.example.com").of("eu", Collections.nCopies(instances, entry));

        assertThat(ingress.remote()).map(Instance.Remote::instancesBehind).contains(announced);
    }
}
