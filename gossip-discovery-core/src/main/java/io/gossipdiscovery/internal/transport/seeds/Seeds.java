package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.TextFile;
import io.gossipdiscovery.internal.config.BindConfig;
import io.gossipdiscovery.internal.config.DefaultSeeds;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.Address;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Combines seed sources and caches the latest result of each. If a source fails, its previous
 * addresses stay in use. Thread-safe.
 */
public final class Seeds implements SeedSource {
    private static final String UNKNOWN_NAME_ADVICE =
            "A seed name without an address may be a typo. If it gets its address only later, write it as dns:name:port, or set gossip.discovery.join.start-alone to true in an application that may start first.";

    private static final String SRV = "srv:";
    private static final String DNS = "dns:";
    private static final Logger log = BackgroundLog.getLogger(Seeds.class);

    /** How long {@link #lookUpEach} waits for the other seeds once one of them has an address. */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final List<Source> sources;

    /**
     * Combines several sources of seed addresses. Log messages and {@link #answers} identify each
     * source by its {@code toString} value.
     */
    public Seeds(List<? extends SeedSource> sources) {
        this.sources = sources.stream().map(Source::new).toList();
    }

    /**
     * Parses seeds without resolving them. A {@code dns:} name gets the first default port.
     *
     * @throws IllegalArgumentException if a text has none of the forms of {@link #parse(String, int)}
     */
    public static Seeds parse(List<String> texts) {
        return new Seeds(parse(texts, DefaultSeeds.FIRST_PORT));
    }

    /** Skips blank entries, such as the one after a trailing comma. */
    static List<SeedSource> parse(List<String> texts, int ownPort) {
        return texts.stream()
                .filter(it -> !it.isBlank())
                .map(it -> parse(it, ownPort))
                .toList();
    }

    /**
     * Parses one seed without resolving it.
     *
     * <ul>
     *   <li>{@code host:port}: an IP address, or a name. Every address of the name is a seed.
     *   <li>{@code dns:name}: the same as {@code name:ownPort}, but the name may have no address
     *       while the first node starts. It may also have a port.
     *   <li>{@code srv:name}: the hosts and ports in the DNS SRV records of a fully qualified name.
     *   <li>{@code file:path}: a {@linkplain FileSeed file} with seeds of the other forms.
     *   <li>{@code host}: whichever node of that machine has one of the {@link DefaultSeeds default
     *       ports}.
     * </ul>
     *
     * @throws IllegalArgumentException if the text has none of these forms
     */
    public static SeedSource parse(String given, int ownPort) {
        String text = given.strip();
        if (text.startsWith(TextFile.FILE_PREFIX) && !text.equals(TextFile.FILE_PREFIX)) {
            return new FileSeed(text, ownPort);
        }
        if (text.startsWith(SRV)) {
            return new SrvSeed(text.substring(SRV.length()), DNS);
        }
        // In dns:7946, dns is the name of the host.
        return text.matches(DNS + "(?!\\d+$).+")
                ? new HostSeed(
                        HostSeed.of(text.substring(DNS.length())).address().orPort(ownPort), true)
                : HostSeed.of(text);
    }

    /**
     * Parses the configured seeds and combines them with the given seed sources. No addresses are
     * looked up yet.
     *
     * @throws IllegalArgumentException if {@link #parse(String, int)} rejects one of the configured
     *     seeds
     */
    public static Seeds of(NodeConfig config, List<SeedSource> more) {
        return new Seeds(Stream.concat(parse(config).stream(), more.stream()).toList());
    }

    private static List<SeedSource> parse(NodeConfig config) {
        BindConfig bind = config.bind();
        int port = bind.advertisedPort() != 0 ? bind.advertisedPort() : bind.firstPort();
        return parse(config.seeds(), port != 0 ? port : DefaultSeeds.FIRST_PORT);
    }

    /** Looks seeds up once, which blocks. A seed has no address if it fails, or answers much later than another. */
    public static List<SeedLookup> lookUpEach(NodeConfig config) {
        return ParallelLookup.of(parse(config), GRACE_NANOS);
    }

    /** Looks seeds up as {@link #lookUpEach} does, and returns all their addresses. */
    public static List<Address> lookUp(NodeConfig config) {
        return addressesOf(lookUpEach(config));
    }

    private static List<Address> addressesOf(List<SeedLookup> lookups) {
        return lookups.stream().flatMap(it -> it.addresses().stream()).toList();
    }

    /** Returns the latest lookup result of each seed source. */
    public List<SeedLookup> answers() {
        return sources.stream().map(source -> source.answer).toList();
    }

    @Override
    public List<Address> resolve() {
        resolve(Runnable::run, found -> {});
        return addresses();
    }

    /**
     * Looks up each seed source in a separate task, so that a source that blocks does not delay the
     * others. A source is skipped if its previous lookup is still running.
     *
     * @param executor runs the lookups
     * @param found receives all known addresses, once immediately and again after each lookup. An
     *     empty list is reported only after all sources have answered. This callback is never
     *     invoked concurrently, and must not block
     */
    public void resolve(Executor executor, Consumer<List<Address>> found) {
        report(found);
        for (Source source : sources) {
            if (!source.isLiteral() && source.isLookingUp.compareAndSet(false, true)) {
                try {
                    executor.execute(() -> {
                        source.lookUp();
                        report(found);
                    });
                } catch (RuntimeException | Error e) {
                    source.isLookingUp.set(false);
                    throw e;
                }
            }
        }
    }

    private synchronized void report(Consumer<List<Address>> found) {
        boolean isComplete = sources.stream().allMatch(source -> source.hasAnswered);
        List<Address> known = addresses();
        if (isComplete || !known.isEmpty()) {
            found.accept(known);
        }
    }

    /**
     * Returns the addresses of all sources, however long their lookups take. A node would never contact a name that is
     * left out here.
     *
     * @throws IllegalStateException if a source failed and no source returned an address
     */
    static List<Address> resolveAll(List<? extends SeedSource> sources) {
        List<SeedLookup> lookups = ParallelLookup.of(sources, Long.MAX_VALUE);
        List<Address> found = addressesOf(lookups);
        for (SeedLookup it : lookups) {
            if (found.isEmpty() && !it.failure().isEmpty()) {
                throw new IllegalStateException(it.failure());
            }
        }
        return found;
    }

    /** Returns whether all seeds are IP addresses, which need no lookup. */
    public boolean isLiteral() {
        return sources.stream().allMatch(Source::isLiteral);
    }

    /** Returns whether all seed addresses resolved so far are loopback addresses. */
    public boolean isLoopback() {
        return addresses().stream().allMatch(Address::isLoopback);
    }

    /** Returns the latest addresses of all seeds. */
    public List<Address> addresses() {
        return sources.stream()
                .flatMap(source -> source.answer.addresses().stream())
                .distinct()
                .sorted() // so that the list changes only if the addresses do
                .toList();
    }

    private static final class Source {
        private final SeedSource source;
        private final AtomicBoolean isLookingUp = new AtomicBoolean();
        private volatile SeedLookup answer;
        private volatile boolean hasAnswered;
        private boolean isFailing;

        Source(SeedSource source) {
            this.source = source;
            answer = SeedLookup.pending(source);
            if (isLiteral()) {
                lookUp();
            }
        }

        boolean isLiteral() {
            return HostSeed.isLiteral(source);
        }

        void lookUp() {
            try {
                answer = SeedLookup.found(source, List.copyOf(source.resolve()));
                if (isFailing) {
                    log.info("Found seed {} again", source);
                }
                isFailing = false;
            } catch (RuntimeException | Error e) { // a custom SeedSource may throw anything
                if (Thread.currentThread().isInterrupted()) {
                    return; // the node is closing
                }
                answer = SeedLookup.failed(source, answer.addresses(), e);
                if (!isFailing) {
                    log.warn(
                            "Cannot look up seed {}: {}{}",
                            source,
                            answer.failure(),
                            HostSeed.isPlain(source) ? ". " + UNKNOWN_NAME_ADVICE : "");
                }
                isFailing = true;
            } finally {
                hasAnswered = true;
                isLookingUp.set(false);
            }
        }
    }
}
