/* Computes what the sections draw. It needs neither a browser nor a clock. */

import { searchAbsent } from './facts/absent.js';
import { listEntries } from './facts/history.js';
import { findRollouts } from './facts/rollouts.js';
import { problemsOf, search, searchEvents } from './facts/search.js';
import { SECOND } from './facts/text.js';
import { memoize } from './lib/draw.js';
import { layoutFor } from './sections/services.js';

/** @import { AbsentService, Cluster, Instance, Page, View } from './types.js' */

/** An answer is stale when the next one is overdue by this time. The node may need three seconds for it. */
const MAX_DELAY = 4 * SECOND;

/** If a request has failed since, it is stale after this time. A single failure is no reason for an alarm. */
const MAX_DELAY_AFTER_FAILURE = 2 * SECOND;

/** @type {(cluster: Cluster, query: string) => Instance[]} */
const findInstances = memoize((cluster, query) => search(cluster.instances, query, cluster.services));

/** @type {(cluster: Cluster, query: string) => AbsentService[]} */
const findAbsent = memoize((cluster, query) => searchAbsent(cluster.absent, query, cluster.services));

/**
 * @param {Page} page
 * @param {number} age of the latest answer
 */
export function isStale({ hasFailed, report }, age) {
    return age - (report?.pauseMillis ?? SECOND) >= (hasFailed ? MAX_DELAY_AFTER_FAILURE : MAX_DELAY);
}

/**
 * Returns what the page shows, with everything that its sections need, or undefined before the first answer.
 *
 * @param {Page} page
 * @param {number} age of the latest answer
 * @returns {View | undefined}
 */
export function viewOf(page, age) {
    const { report, cluster, query } = page;
    if (!report || !cluster) {
        return undefined;
    }
    const now = Date.parse(report.time) + (isStale(page, age) ? 0 : age);
    const instances = findInstances(cluster, query);
    const absent = findAbsent(cluster, query);
    const events = searchEvents(cluster.events, query, cluster.services);
    const rollouts = findRollouts(cluster, instances.map(it => it.service), now);
    const names = [...instances.flatMap(it => [it.service, it.node]), ...absent.map(it => it.name)];
    // A service that never had an instance appears only in the diagnosis.
    names.push(...query.split(/\s+/).filter(Boolean));
    return {
        ...page,
        report,
        cluster,
        // The panel of a service shows its calls, so it exists only with the module for calls.
        service: cluster.self.hasCalls ? page.service : '',
        layout: page.layout && page.isPointerOverTiles ? page.layout : layoutFor(instances, absent),
        age,
        isStale: isStale(page, age),
        now,
        instances,
        absent,
        events,
        problems: query ? problemsOf(report.diagnosis, names) : report.diagnosis,
        rollouts,
        entries: listEntries(cluster, query ? { instances, absent, events } : undefined, rollouts, report.diagnosis, now),
    };
}
