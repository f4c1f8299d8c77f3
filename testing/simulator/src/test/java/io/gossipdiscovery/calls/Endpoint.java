package io.gossipdiscovery.calls;

import io.gossipdiscovery.internal.catalog.Target;

/**
 * An instance or an ingress in a {@link Deployment}, with the facts that rules look at.
 *
 * @param site 0 for the site of the callers, 1 for the first standby site, and so on
 * @param number counts the endpoints of a site from 0
 * @param zone -1 in another site
 * @param instances the number of instances that do the work; more than 1 only behind an ingress
 * @param isListed false if the other registry of a migration does not know the instance
 */
record Endpoint(
        Target target, int site, int number, int zone, int instances, boolean isListed, int version, int weight) {

    boolean isLocal() {
        return site == 0;
    }

    /** Returns an equal object, as an ingress that is listed twice is two objects in Spring. */
    Endpoint copy() {
        return new Endpoint(target, site, number, zone, instances, isListed, version, weight);
    }

    String siteName() {
        return siteName(site);
    }

    static String siteName(int site) {
        return "site" + site;
    }
}
