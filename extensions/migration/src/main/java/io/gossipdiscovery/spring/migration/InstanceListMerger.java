package io.gossipdiscovery.spring.migration;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.shared.LruMap;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Failover;
import io.gossipdiscovery.routing.Priority;
import io.gossipdiscovery.routing.Route;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.spi.Candidates;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Merges the instances that gossip knows with those of another registry, without duplicates. An
 * instance is excluded if either source indicates that it should get no calls:
 *
 * <ul>
 *   <li>Gossip excludes an instance that its {@link Route} leaves out, or that has recently
 *       stopped.
 *   <li>The other registry excludes an instance that registers there but is not listed, for example
 *       because of an operator, a health check or a tag. A new instance may merely be missing from
 *       that registry's cache, so it can still replace a stopped or failing instance. An older
 *       instance that was never listed gets calls only if there is no other.
 * </ul>
 *
 * <p>Instances of other sites are added only if both sources together have too few.
 *
 * <p>Thread-safe.
 */
final class InstanceListMerger {
    /**
     * Maximum number of ids in {@link #verdicts}. At the limit, the least recently used one is
     * dropped.
     */
    private static final int MAX_IDS = 10_000;

    /** What the other registry has last said about an instance. */
    private enum Verdict {
        LISTED,
        /** The other registry used to list the instance, but has removed it. */
        TAKEN_OUT,
        /**
         * The other registry lists other instances but has never listed this one, although it has
         * had enough time.
         */
        LEFT_OUT
    }

    private final InstanceLifetimes lifetimes;
    private final boolean prefersGossip;

    private final Map<String, Verdict> verdicts =
            Collections.synchronizedMap(new LruMap<>(MAX_IDS));

    /**
     * Creates a merger for one discovery client or load balancer.
     *
     * @param prefersGossip whether to use gossip's address and metadata for an instance that both
     *     sources list
     */
    InstanceListMerger(InstanceLifetimes lifetimes, boolean prefersGossip) {
        this.lifetimes = lifetimes;
        this.prefersGossip = prefersGossip;
    }

    /**
     * Returns the merged instances as a plain list without priorities, for a discovery client.
     *
     * @param theirs the instances of the other registry, or null if its lookup has failed
     */
    List<ServiceInstance> of(
            String service,
            InstanceMatcher matcher,
            @Nullable List<ServiceInstance> theirs,
            long nowNanos) {
        SingleMerge merge = merge(service, matcher, theirs, nowNanos);
        merge.addRemote(matcher.instances);
        if (merge.merged.isEmpty()) {
            return Stream.concat(merge.standby.stream(), merge.lastResort.stream()).toList();
        }
        return merge.merged.equals(matcher.instances) ? matcher.instances : merge.merged;
    }

    /** Returns the instances of all priorities, for the load balancer. */
    Candidates candidates(
            String service,
            InstanceMatcher matcher,
            @Nullable List<ServiceInstance> theirs,
            long nowNanos) {
        return merge(service, matcher, theirs, nowNanos).candidates();
    }

    private SingleMerge merge(
            String service,
            InstanceMatcher matcher,
            @Nullable List<ServiceInstance> theirs,
            long nowNanos) {
        SingleMerge merge = new SingleMerge(service, matcher, nowNanos);
        if (theirs != null) {
            // Skip instances of other sites. If the other registry is one of this library's
            // bridges, they duplicate those that gossip already has.
            theirs.stream().filter(it -> !isRemote(it)).forEach(merge::addTheirs);
        }
        merge.addOurs(matcher.instances, theirs);
        return merge;
    }

    private static boolean isRemote(ServiceInstance instance) {
        Map<String, String> metadata = instance.getMetadata();
        return metadata != null && metadata.containsKey(GossipServiceInstance.SITE);
    }

    /** The working state while the two instance lists of one service are merged. */
    private final class SingleMerge {
        final List<ServiceInstance> merged = new ArrayList<>();
        final List<ServiceInstance> ended = new ArrayList<>();

        /**
         * The instances that only gossip lists, because they started too recently for the other
         * registry to know them.
         */
        final List<ServiceInstance> standby = new ArrayList<>();

        /** The older instances that the other registry has never listed, perhaps on purpose. */
        final List<ServiceInstance> lastResort = new ArrayList<>();

        /** Maps each instance that was added from gossip to its catalog entry. */
        private final Map<ServiceInstance, CatalogEntry> entries = new IdentityHashMap<>();

        private final Map<CatalogEntry, ServiceInstance> inBoth = new HashMap<>();
        private final Set<CatalogEntry> inDoubt = new HashSet<>();
        private final String service;
        private final InstanceMatcher matcher;
        private final long nowNanos;

        /**
         * The number of stopped or draining instances that the other registry still lists. Each may
         * be replaced by a new instance that only gossip knows so far.
         */
        private int vacancies;

        SingleMerge(String service, InstanceMatcher matcher, long nowNanos) {
            this.service = service;
            this.matcher = matcher;
            this.nowNanos = nowNanos;
        }

        void addTheirs(ServiceInstance their) {
            String id = SharedInstanceId.of(their);
            CatalogEntry match = matcher.of(their);
            if (match == null && id != null && lifetimes.wasListedLately(service, id, nowNanos)) {
                ended.add(their);
                vacancies++;
            } else if (match == null) {
                merged.add(their);
            } else {
                boolean isSameProcess = Objects.equals(id, SharedInstanceId.of(match.instance()));
                if (isSameProcess && id != null) {
                    verdicts.put(id, Verdict.LISTED);
                }
                inBoth.merge(match, their, (first, next) -> isSameProcess ? next : first);
                vacancies += isStopping(match) ? 1 : 0;
                if (isOnlyInDoubt(match, isSameProcess) && inDoubt.add(match)) {
                    merged.add(their);
                }
            }
        }

        /** Adds the instances that gossip lists in the local site. */
        void addOurs(List<ServiceInstance> ours, @Nullable List<ServiceInstance> theirs) {
            boolean hasOthers = !merged.isEmpty();
            for (int i = 0; i < ours.size(); i++) {
                CatalogEntry entry = matcher.route.entries().get(i);
                String id = SharedInstanceId.of(entry.instance());
                ServiceInstance their = inBoth.get(entry);
                if (entry.site().isPresent() || hasOthers && isStopping(entry)) {
                    continue;
                }
                if (their == null && id != null && !admit(id, theirs)) {
                    Verdict verdict = verdicts.get(id);
                    if (verdict != Verdict.TAKEN_OUT) {
                        (verdict == null ? standby : lastResort).add(ours.get(i));
                        entries.put(ours.get(i), entry);
                    }
                    continue;
                }
                ServiceInstance listed = described(entry, ours.get(i));
                merged.add(listed);
                entries.put(listed, entry);
            }
        }

        /**
         * Chooses between gossip's and the other registry's {@link ServiceInstance} for the same
         * process. They may differ in address and metadata.
         */
        private ServiceInstance described(CatalogEntry entry, ServiceInstance ours) {
            ServiceInstance their = inBoth.get(entry);
            boolean useTheirs =
                    their != null
                            && !prefersGossip
                            && Objects.equals(
                                    SharedInstanceId.of(entry.instance()),
                                    SharedInstanceId.of(their));
            return their != null && useTheirs ? their : ours;
        }

        Candidates candidates() {
            Map<CatalogEntry, Candidate<CatalogEntry>> inGossip = new LinkedHashMap<>();
            matcher.route.candidates().forEach(it -> inGossip.put(it.instance(), it));
            inGossip.keySet().removeAll(inDoubt);
            List<Candidate<ServiceInstance>> all = new ArrayList<>();
            merged.forEach(it -> all.add(candidate(it, Priority.HEALTHY, inGossip)));
            standby.forEach(it -> all.add(candidate(it, Priority.STANDBY, inGossip)));
            if (all.isEmpty()) {
                lastResort.forEach(it -> all.add(candidate(it, Priority.LAST_RESORT, inGossip)));
            }
            // Add gossip's remaining candidates, such as suspect instances and those of other
            // sites. Skip a local instance that registers with the other registry but is not listed
            // there.
            inGossip.forEach(
                    (entry, candidate) -> {
                        if (entry.site().isPresent()
                                || inBoth.containsKey(entry)
                                || SharedInstanceId.of(entry.instance()) == null) {
                            all.add(
                                    candidate.withInstance(
                                            described(
                                                    entry,
                                                    GossipServiceInstance.of(
                                                            matcher.name, entry.instance()))));
                        }
                    });
            // Keep the stopped instances that the other registry still lists as the very last
            // resort. After a rollback, a version without gossip may be running at the same
            // address.
            ended.forEach(
                    it ->
                            all.add(
                                    Candidate.of(it, Priority.LAST_RESORT)
                                            .withPriority(
                                                    Priority.LAST_RESORT, Integer.MAX_VALUE)));
            return new Candidates(all, matcher.route.needed());
        }

        /**
         * Wraps an instance as a load balancer candidate, and removes it from {@code inGossip}. The
         * candidate gets the worse of two priorities: {@code best}, and the priority that gossip
         * has assigned to it.
         */
        private Candidate<ServiceInstance> candidate(
                ServiceInstance instance,
                Priority best,
                Map<CatalogEntry, Candidate<CatalogEntry>> inGossip) {
            Candidate<CatalogEntry> known = inGossip.remove(entries.get(instance));
            if (known == null) {
                return Candidate.of(instance, best);
            }
            Candidate<ServiceInstance> candidate = known.withInstance(instance);
            return known.priority().compareTo(best) < 0
                    ? candidate.withPriority(best, 0)
                    : candidate;
        }

        void addRemote(List<ServiceInstance> ours) {
            int needed = matcher.route.failover().map(Failover::needed).orElse(1);
            int places = merged.isEmpty() ? ours.size() : needed - merged.size();
            for (int i = 0; i < ours.size(); i++) {
                if (matcher.route.entries().get(i).site().isPresent() && places-- > 0) {
                    merged.add(ours.get(i));
                }
            }
            if (merged.isEmpty()) {
                addStandby();
            }
        }

        /**
         * Adds the instances of the first failover site. It is called if the merge has left no
         * local instance.
         */
        private void addStandby() {
            Map<CatalogEntry, Route.Reason> remote = matcher.route.remoteLeftOut();
            List<CatalogEntry> standby =
                    remote.keySet().stream()
                            .filter(it -> remote.get(it) == Route.Reason.STANDBY)
                            .toList();
            standby.stream()
                    .filter(it -> it.site().equals(standby.get(0).site()))
                    .map(it -> GossipServiceInstance.of(it.instance().service(), it.instance()))
                    .forEach(merged::add);
        }

        /**
         * Decides whether an instance gets calls if it registers with both registries, but the
         * other registry does not list it.
         */
        private boolean admit(String id, @Nullable List<ServiceInstance> theirs) {
            Verdict verdict = verdicts.get(id);
            if (verdict == Verdict.LISTED && theirs != null) {
                verdicts.put(id, Verdict.TAKEN_OUT);
                return false;
            }
            if (verdict != null) {
                return verdict == Verdict.LISTED;
            }
            if (theirs == null || theirs.isEmpty()) {
                return true;
            }
            if (!lifetimes.isNew(service, id, nowNanos)) {
                verdicts.put(id, Verdict.LEFT_OUT);
                return false;
            }
            return vacancies-- > 0;
        }

        private boolean isStopping(CatalogEntry entry) {
            return entry.instance().status() == InstanceStatus.DRAINING;
        }

        /**
         * Returns whether the other registry may overrule gossip's decision not to call an
         * instance. It may if gossip considers the node dead, because only the gossip traffic may
         * have failed. It also may if the instance is still STARTING, which in gossip lasts until
         * all application runners have finished.
         */
        private boolean isOnlyInDoubt(CatalogEntry entry, boolean isSameProcess) {
            Route.Reason reason = matcher.route.leftOut().get(entry);
            return reason == Route.Reason.DEAD
                    || reason == Route.Reason.NOT_UP
                            && isSameProcess
                            && entry.instance().status() == InstanceStatus.STARTING;
        }
    }
}
