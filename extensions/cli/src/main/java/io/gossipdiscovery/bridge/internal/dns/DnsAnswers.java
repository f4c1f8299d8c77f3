package io.gossipdiscovery.bridge.internal.dns;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.internal.runtime.BackgroundResolver;
import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters.Count;
import io.gossipdiscovery.bridge.internal.runtime.CatalogCompleteness;
import io.gossipdiscovery.bridge.internal.runtime.DnsCache;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Subscription;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Builds the responses to DNS queries. Queries are never forwarded to another server. */
public final class DnsAnswers {
    private static final long TTL_SECONDS = 1;

    /** The size of an answer by UDP that every client accepts. */
    private static final int MIN_BYTES = 512;

    /**
     * The size in bytes of a DNS record without its data, assuming that its name is compressed to a
     * pointer.
     */
    private static final int RECORD_BYTES = 12;

    /**
     * How a query arrived, which determines the maximum size of the response. Records that do not
     * fit are omitted.
     */
    public enum Transport {
        /**
         * Ordinary UDP. The limit on the response size avoids IP fragmentation and mitigates DNS
         * amplification attacks.
         */
        UDP(1232),
        /**
         * UDP from an address that has exceeded its rate limit. It gets a truncated response, which
         * makes a real client retry over TCP.
         */
        UDP_RATE_LIMITED(0),
        /**
         * UDP from the same machine. The maximum response size is the one that HAProxy is usually
         * configured to accept from Consul's DNS server.
         */
        UDP_ON_LOOPBACK(8192),
        TCP(65_535);

        final int maxBytes;

        Transport(int maxBytes) {
            this.maxBytes = maxBytes;
        }
    }

    private final BridgeContext context;
    private final BooleanSupplier isReady;
    private final CatalogCompleteness completeness;
    private final DnsZone zone;
    private final BackgroundResolver resolver;

    /** Answers need addresses, because a proxy that asks only the bridge cannot follow a CNAME. */
    private final DnsCache hosts;

    private final Name domain;
    private final SOARecord soa;

    public DnsAnswers(BridgeContext context, BooleanSupplier isReady) {
        this(context, isReady, BackgroundResolver.forInstances(context.node()));
    }

    DnsAnswers(BridgeContext context, BooleanSupplier isReady, BackgroundResolver resolver) {
        this.resolver = resolver;
        hosts = new DnsCache(resolver, Duration.ofSeconds(5));
        this.context = context;
        this.isReady = isReady;
        completeness = new CatalogCompleteness(context.node());
        zone = new DnsZone(context.node(), context.config().datacenter());
        domain = Name.fromConstantString(context.config().domain() + ".");
        soa = new SOARecord(
                domain, DClass.IN, TTL_SECONDS, name("ns"), name("hostmaster"), 1, 3600, 600, 86_400, TTL_SECONDS);
    }

    /** Begins to look up the host names of instances before a client asks for them. */
    public Subscription watch() {
        GossipDiscovery node = context.node();
        Subscription watcher = node.watch(node::catalog, this::lookUpNewHosts, context.loop());
        return () -> {
            watcher.close();
            resolver.close();
        };
    }

    private void lookUpNewHosts(Catalog catalog) {
        List<String> all = catalog.services().stream()
                .flatMap(service -> context.node().select(service).instances().stream())
                .map(Instance::host)
                .toList();
        hosts.retain(Set.copyOf(all));
        long now = System.nanoTime();
        all.stream().filter(it -> !hosts.contains(it)).forEach(it -> hosts.get(it, now));
    }

    /**
     * Returns the response to a DNS query, or null if the packet is too short or is itself a
     * response.
     */
    public byte @Nullable [] answer(byte[] packet, Transport transport) {
        Header header = header(packet);
        if (header == null || header.getFlag(Flags.QR)) {
            context.counters().add(Count.DNS_INVALID);
            return null;
        }
        Message answer = new Message(header.getID());
        answer.getHeader().setFlag(Flags.QR);
        answer.getHeader().setOpcode(header.getOpcode());
        if (header.getFlag(Flags.RD)) {
            answer.getHeader().setFlag(Flags.RD);
        }
        Message query = parse(header, packet);
        if (query == null) {
            context.counters().add(Count.DNS_INVALID);
            answer.getHeader().setRcode(header.getOpcode() == Opcode.QUERY ? Rcode.FORMERR : Rcode.NOTIMP);
            return answer.toWire();
        }
        context.counters().add(Count.DNS_QUERIES);
        answer.addRecord(query.getQuestion(), Section.QUESTION);
        OPTRecord edns = query.getOPT();
        int maxBytes = maxBytes(edns, transport);
        if (edns != null) {
            // Answer any EDNS version other than 0 with the error BADVERS, whose upper bits go into
            // the OPT record (RFC 6891).
            int upperBits = edns.getVersion() == 0 ? 0 : Rcode.BADVERS >> 4;
            answer.addRecord(new OPTRecord(Transport.UDP.maxBytes, upperBits, 0), Section.ADDITIONAL);
        }
        if (edns == null || edns.getVersion() == 0) {
            answer.getHeader().setRcode(fill(answer, maxBytes));
        }
        if (transport == Transport.TCP) {
            // The truncation flag tells a client to retry over TCP. This query already came over
            // TCP, so clear the flag even if some records did not fit.
            answer.getHeader().unsetFlag(Flags.TC);
        }
        return answer.toWire();
    }

    private static @Nullable Header header(byte[] packet) {
        try {
            return new Header(packet);
        } catch (IOException e) {
            return null;
        }
    }

    /**
     * Parses a query. Returns null unless it has exactly one question and no records other than an
     * optional EDNS record.
     */
    private static @Nullable Message parse(Header header, byte[] packet) {
        int additional = header.getCount(Section.ADDITIONAL);
        if (header.getOpcode() != Opcode.QUERY
                || header.getCount(Section.QUESTION) != 1
                || header.getCount(Section.ANSWER) + header.getCount(Section.AUTHORITY) > 0
                || additional > 1) {
            return null;
        }
        try {
            Message query = new Message(packet);
            return query.getQuestion() != null && (additional == 0 || query.getOPT() != null) ? query : null;
        } catch (IOException | RuntimeException e) { // dnsjava throws both for bad records
            return null;
        }
    }

    private static int maxBytes(@Nullable OPTRecord edns, Transport transport) {
        if (transport == Transport.TCP) {
            return transport.maxBytes;
        }
        int offered = edns == null ? MIN_BYTES : Math.max(MIN_BYTES, edns.getPayloadSize());
        return Math.min(offered, transport.maxBytes);
    }

    /** Adds the records for the question, and returns the response code. */
    private int fill(Message answer, int maxBytes) {
        Record question = answer.getQuestion();
        Name name = question.getName();
        int type = question.getType();
        if (!name.subdomain(domain) || question.getDClass() != DClass.IN || type == Type.AXFR || type == Type.IXFR) {
            return Rcode.REFUSED;
        }
        if (!isReady.getAsBoolean()) {
            return Rcode.SERVFAIL;
        }
        DnsZone.Found found = zone.find(labels(name));
        if (!completeness.isComplete() && found == DnsZone.Nothing.UNKNOWN) {
            return Rcode.SERVFAIL;
        }
        if (found instanceof DnsZone.Instances instances) {
            Set<InetSocketAddress> addresses = addresses(instances.all());
            if (addresses.isEmpty()) {
                return Rcode.SERVFAIL; // None of the host names has been resolved yet.
            }
            addInstances(answer, addresses, maxBytes);
        } else if (found instanceof DnsZone.Address it && isAsked(type, it.address())) {
            answer.addRecord(record(name, it.address()), Section.ANSWER);
        } else if (name.equals(domain) && type == Type.SOA) {
            answer.addRecord(soa, Section.ANSWER);
        }
        answer.getHeader().setFlag(Flags.AA);
        if (answer.getHeader().getCount(Section.ANSWER) == 0) {
            answer.addRecord(soa, Section.AUTHORITY);
        }
        return found == DnsZone.Nothing.UNKNOWN ? Rcode.NXDOMAIN : Rcode.NOERROR;
    }

    private List<String> labels(Name name) {
        List<String> labels = new ArrayList<>();
        for (int i = 0; i < name.labels() - domain.labels(); i++) {
            byte[] label = name.getLabel(i); // the first byte is the length
            labels.add(new String(label, 1, label.length - 1, StandardCharsets.UTF_8).toLowerCase(Locale.ROOT));
        }
        return labels;
    }

    /** Returns the resolved addresses in random order. */
    private Set<InetSocketAddress> addresses(List<Instance> instances) {
        long now = System.nanoTime();
        List<Instance> shuffled = new ArrayList<>(instances);
        Collections.shuffle(shuffled, ThreadLocalRandom.current());
        Set<InetSocketAddress> all = new LinkedHashSet<>();
        for (Instance instance : shuffled) {
            List<InetAddress> known = hosts.get(instance.host(), now);
            if (!known.isEmpty()) {
                all.add(new InetSocketAddress(known.get(0), instance.port()));
            }
        }
        return all;
    }

    /**
     * Adds as many records as fit. dnsjava would drop the whole record set if it is too large, but
     * HAProxy can use a partial one.
     */
    private void addInstances(Message answer, Set<InetSocketAddress> instances, int maxBytes) {
        Name name = answer.getQuestion().getName();
        int type = answer.getQuestion().getType();
        int room = maxBytes - answer.toWire().length;
        Set<InetAddress> addresses = new HashSet<>();
        List<Record> targets = new ArrayList<>();
        for (InetSocketAddress instance : instances) {
            InetAddress address = instance.getAddress();
            boolean isNew = addresses.add(address);
            Record record;
            if (type == Type.SRV) {
                Name target = name(HexFormat.of().formatHex(address.getAddress()) + ".addr");
                record = new SRVRecord(name, DClass.IN, TTL_SECONDS, 1, 1, instance.getPort(), target);
            } else if (isNew && isAsked(type, address)) {
                record = record(name, address);
            } else {
                continue;
            }
            room -= RECORD_BYTES + record.rdataToWireCanonical().length;
            if (room < 0) {
                answer.getHeader().setFlag(Flags.TC);
                return;
            }
            answer.addRecord(record, Section.ANSWER);
            if (isNew && record instanceof SRVRecord srv) {
                targets.add(record(srv.getTarget(), address));
            }
        }
        // The address records are optional, because a client looks up any that do not fit.
        for (Record target : targets) {
            int nameBytes = target.getName().length() - domain.length();
            room -= nameBytes + RECORD_BYTES + target.rdataToWireCanonical().length;
            if (room >= 0) {
                answer.addRecord(target, Section.ADDITIONAL);
            }
        }
    }

    private static boolean isAsked(int type, InetAddress address) {
        return type == Type.ANY || type == (address instanceof Inet4Address ? Type.A : Type.AAAA);
    }

    private static Record record(Name name, InetAddress address) {
        return address instanceof Inet4Address
                ? new ARecord(name, DClass.IN, TTL_SECONDS, address)
                : new AAAARecord(name, DClass.IN, TTL_SECONDS, address);
    }

    private Name name(String labels) {
        return Name.fromConstantString(labels + "." + context.config().domain() + ".");
    }
}
