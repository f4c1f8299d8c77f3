package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.common.HostPort;
import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

/**
 * The hosts and ports in the DNS SRV records of a name (RFC 2782). Ignores priority and weight.
 *
 * <p>Asks the name servers of the system through the DNS provider of the JDK, which does not use
 * search domains.
 *
 * @param servers {@code dns://host:port}, or {@code dns:} for those of the system
 */
record SrvSeed(String name, String servers) implements SeedSource {
    /** DNS query timeouts: 1 s for the first attempt, 2 s for the retry. */
    private static final Map<String, String> TIMEOUTS = Map.of(
            "com.sun.jndi.dns.timeout.initial", "1000",
            "com.sun.jndi.dns.timeout.retries", "2");

    SrvSeed {
        if (!name.matches(HostPort.NAME)) {
            throw new IllegalArgumentException(
                    "seeds by SRV must be srv:name, such as srv:_gossip._udp.example, but one is"
                            + " 'srv:"
                            + name
                            + "'");
        }
    }

    @Override
    public List<Address> resolve() {
        try {
            Attribute records = new InitialDirContext(new Hashtable<>(TIMEOUTS))
                    .getAttributes(servers + "/" + name, new String[] {"SRV"})
                    .get("SRV");
            return records == null ? List.of() : Seeds.resolveAll(hosts(records));
        } catch (NamingException e) {
            throw new IllegalStateException("no SRV records: " + e.getMessage(), e);
        }
    }

    /** Reads records of the form {@code priority weight port target}. */
    private static List<HostSeed> hosts(Attribute records) throws NamingException {
        List<HostSeed> hosts = new ArrayList<>();
        for (Object each : Collections.list(records.getAll())) {
            String[] fields = each.toString().split(" ");
            String target = fields[3].replaceFirst("\\.$", "");
            // An empty target means "no service".
            if (!target.isEmpty() && !fields[2].equals("0")) {
                // Without its final dot, a name would first be tried in the search domains. They do not apply to
                // localhost.
                boolean isName = HostPort.ip(target).isEmpty() && !target.equals("localhost");
                hosts.add(HostSeed.of(target + (isName ? ".:" : ":") + fields[2]));
            }
        }
        return hosts;
    }

    @Override
    public String toString() {
        return "srv:" + name;
    }
}
