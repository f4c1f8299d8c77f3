package io.gossipdiscovery.routing;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.SiteLink;

import java.util.Objects;

/**
 * An instance that may get calls, with what is known about it before any call is made. An instance
 * that is withheld on purpose is not a candidate. Immutable.
 *
 * @param instance what a {@link Caller} returns if it picks this candidate
 * @param priority decides which candidates get calls first
 * @param rank orders the candidates within a priority. The lowest rank gets calls first
 * @param site the other site to which a call fails over if it goes to this instance. Empty if such
 *     a call is no failover
 * @param siteWeight the percentage of its usual calls that this site takes while another one can
 *     take the rest
 * @param process any value that differs between the processes that run at one address, one after
 *     the other. If it changes, the caller forgets the earlier calls
 * @param apiVersion empty if the instance names none. Instances are compared only with those of the
 *     same version, and the last instance of a version is offered even if it is ejected
 * @param isInZone whether the instance is in a zone that the caller prefers
 * @param <T> the type in which the caller's HTTP or RPC client describes an instance
 * @since 0.1.0
 */
@UnstableApi
public record Candidate<T>(
        T instance,
        Priority priority,
        int rank,
        String site,
        int siteWeight,
        Object process,
        String apiVersion,
        boolean isInZone) {

    /** Checks that no value is null. */
    public Candidate {
        Objects.requireNonNull(instance, "instance");
        Objects.requireNonNull(priority, "priority");
        Objects.requireNonNull(site, "site");
        Objects.requireNonNull(process, "process");
        Objects.requireNonNull(apiVersion, "apiVersion");
    }

    /** Returns a candidate in this site about which nothing else is known. */
    public static <T> Candidate<T> of(T instance, Priority priority) {
        return new Candidate<>(instance, priority, 0, "", SiteLink.FULL_WEIGHT, "", "", false);
    }

    /** Returns the same candidate for another description of its instance. */
    public <U> Candidate<U> withInstance(U instance) {
        return new Candidate<>(
                instance, priority, rank, site, siteWeight, process, apiVersion, isInZone);
    }

    /** Returns the same candidate with another priority and rank. */
    public Candidate<T> withPriority(Priority priority, int rank) {
        return new Candidate<>(
                instance, priority, rank, site, siteWeight, process, apiVersion, isInZone);
    }

    /** Returns the same candidate in another site. */
    public Candidate<T> withSite(String site) {
        return new Candidate<>(
                instance, priority, rank, site, siteWeight, process, apiVersion, isInZone);
    }

    /** Returns the same candidate in a site with another weight. */
    public Candidate<T> withSiteWeight(int siteWeight) {
        return new Candidate<>(
                instance, priority, rank, site, siteWeight, process, apiVersion, isInZone);
    }

    /** Returns the same candidate with another process. */
    public Candidate<T> withProcess(Object process) {
        return new Candidate<>(
                instance, priority, rank, site, siteWeight, process, apiVersion, isInZone);
    }

    /** Returns the same candidate with another API version. */
    public Candidate<T> withApiVersion(String apiVersion) {
        return new Candidate<>(
                instance, priority, rank, site, siteWeight, process, apiVersion, isInZone);
    }

    /** Returns the same candidate inside or outside the preferred zone. */
    public Candidate<T> withInZone(boolean isInZone) {
        return new Candidate<>(
                instance, priority, rank, site, siteWeight, process, apiVersion, isInZone);
    }

    /**
     * Returns whether both candidates belong to the same priority level, so that they get equal
     * shares of the calls while they are healthy.
     */
    boolean isOnLevelOf(Candidate<?> other) {
        return priority == other.priority && rank == other.rank && site.equals(other.site);
    }
}
