package io.gossipdiscovery.spring.migration;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.routing.FailOver;
import io.gossipdiscovery.routing.Route;
import io.gossipdiscovery.spi.LruMap;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Makes one list from a route of gossip and the list of another registry. Each instance is in it
 * once. An instance stays out if one of the two knows that it must get no calls:
 *
 * <ul>
 *   <li>gossip, if the route leaves it out, or if it has ended lately;
 *   <li>the other registry, if the instance registers there but is not listed. An operator, a
 *       health check or a tag may be the reason. A new instance may also just be missing from a
 *       cache, so it can take the place of one that has ended. One that was never listed is also a
 *       last resort.
 * </ul>
 *
 * <p>Instances of other sites only fill the places that both registries leave empty.
 *
 * <p>Thread-safe.
 */
final class InstanceListMerger {
    /** Number of ids in {@link #verdicts}. At the limit, the one that was not seen lately goes. */
    private static final int MAX_IDS = 10_000;

    /** What the other registry has last said about an instance. */
    private enum Verdict {
        LISTED,
        /** It was listed, and is no longer. */
        TAKEN_OUT,
        /** It was never listed, although others were, and it is not new. */
        LEFT_OUT
    }

    private final InstanceLifetimes seen;
    private final boolean prefersGossip;
    private final boolean isForCalls;
    private final Map<String, Verdict> verdicts =
            Collections.synchronizedMap(new LruMap<>(MAX_IDS));

    /**
     * Creates the merge for one reader of the other registry.
     *
     * @param prefersGossip whether an instance that both know has gossip's address and metadata
     * @param isForCalls whether instances that have ended are a last resort. After a rollback, a
     *     process without gossip may answer at their address
     */
    InstanceListMerger(InstanceLifetimes seen, boolean prefersGossip, boolean isForCalls) {
        this.seen = seen;
        this.prefersGossip = prefersGossip;
        this.isForCalls = isForCalls;
    }

    /**
     * Returns the instances to call.
     *
     * @param theirs null if the other registry has failed
     */
    List<ServiceInstance> of(
            String service,
            RouteIndex index,
            @Nullable List<ServiceInstance> theirs,
            long nowNanos) {
        List<ServiceInstance> ours = index.instances;
        SingleMerge merge = new SingleMerge(service, index, nowNanos);
        if (theirs != null) {
            // The other registry may be a bridge, which lists what the route has.
            theirs.stream().filter(it -> !isRemote(it)).forEach(merge::addTheirs);
        }
        merge.addOurs(ours, theirs);
        merge.addRemote(ours);
        if (merge.merged.isEmpty()) {
            return merge.lastResort.isEmpty() && isForCalls ? merge.ended : merge.lastResort;
        }
        return merge.merged.equals(ours) ? ours : merge.merged;
    }

    private static boolean isRemote(ServiceInstance instance) {
        Map<String, String> metadata = instance.getMetadata();
        return metadata != null && metadata.containsKey(GossipServiceInstance.SITE);
    }

    /** The state of one call of {@link #of}. */
    private final class SingleMerge {
        final List<ServiceInstance> merged = new ArrayList<>();
        final List<ServiceInstance> ended = new ArrayList<>();
        final List<ServiceInstance> lastResort = new ArrayList<>();
        private final Map<CatalogEntry, ServiceInstance> inBoth = new HashMap<>();
        private final Set<CatalogEntry> inDoubt = new HashSet<>();
        private final String service;
        private final RouteIndex index;
        private final long nowNanos;

        /** Number of listed instances that have ended or are about to, less their replacements. */
        private int vacancies;

        SingleMerge(String service, RouteIndex index, long nowNanos) {
            this.service = service;
            this.index = index;
            this.nowNanos = nowNanos;
        }

        void addTheirs(ServiceInstance their) {
            String id = SharedInstanceId.of(their);
            CatalogEntry match = index.of(their);
            if (match == null && id != null && seen.wasListedLately(service, id, nowNanos)) {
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

        /** Adds the route's instances of this site. */
        void addOurs(List<ServiceInstance> ours, @Nullable List<ServiceInstance> theirs) {
            boolean hasOthers = !merged.isEmpty();
            for (int i = 0; i < ours.size(); i++) {
                CatalogEntry entry = index.route.entries().get(i);
                String id = SharedInstanceId.of(entry.instance());
                ServiceInstance their = inBoth.get(entry);
                if (entry.site().isPresent() || hasOthers && isStopping(entry)) {
                    continue;
                }
                if (their == null && id != null && !admit(id, theirs)) {
                    if (verdicts.get(id) != Verdict.TAKEN_OUT) {
                        lastResort.add(ours.get(i));
                    }
                    continue;
                }
                boolean useTheirs =
                        their != null
                                && !prefersGossip
                                && Objects.equals(id, SharedInstanceId.of(their));
                merged.add(useTheirs ? their : ours.get(i));
            }
        }

        void addRemote(List<ServiceInstance> ours) {
            int needed = index.route.failOver().map(FailOver::needed).orElse(1);
            int places = merged.isEmpty() ? ours.size() : needed - merged.size();
            for (int i = 0; i < ours.size(); i++) {
                if (index.route.entries().get(i).site().isPresent() && places-- > 0) {
                    merged.add(ours.get(i));
                }
            }
            if (merged.isEmpty()) {
                addStandby();
            }
        }

        /** Adds the first other site, because the other registry has taken out all local ones. */
        private void addStandby() {
            Map<CatalogEntry, Route.Reason> remote = index.route.remoteLeftOut();
            List<CatalogEntry> standby =
                    remote.keySet().stream()
                            .filter(it -> remote.get(it) == Route.Reason.STANDBY)
                            .toList();
            standby.stream()
                    .filter(it -> it.site().equals(standby.get(0).site()))
                    .map(it -> GossipServiceInstance.of(it.instance().service(), it.instance()))
                    .forEach(merged::add);
        }

        /** Decides whether an instance that registers in both, but is not listed, gets calls. */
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
            if (!seen.isNew(service, id, nowNanos)) {
                verdicts.put(id, Verdict.LEFT_OUT);
                return false;
            }
            return vacancies-- > 0;
        }

        private boolean isStopping(CatalogEntry entry) {
            return entry.instance().status() == InstanceStatus.DRAINING;
        }

        /**
         * Returns whether the route leaves an instance out for a reason that the other registry's
         * word outweighs: only its gossip has failed, or it is still running its runners.
         */
        private boolean isOnlyInDoubt(CatalogEntry entry, boolean isSameProcess) {
            Route.Reason reason = index.route.leftOut().get(entry);
            return reason == Route.Reason.LOST
                    || reason == Route.Reason.NOT_UP
                            && isSameProcess
                            && entry.instance().status() == InstanceStatus.STARTING;
        }
    }
}
