/* Computes what the sections draw. It needs neither a browser nor a clock. */

import { listEntries } from './facts/history.js';
import { findRollouts } from './facts/rollouts.js';
import { problemsOf, search, searchAbsent, searchEvents, wordsOf } from './facts/search.js';
import { SECOND } from './facts/text.js';
import { memoize } from './lib/draw.js';
import { layoutFor } from './sections/services.js';

/** @import { Cluster, Page, View } from './types.js' */

/** An answer is stale when the next one is overdue by this time. The node may need three seconds for it. */
const MAX_DELAY = 4 * SECOND;

/** If a request has failed since, it is stale after this time. A single failure is no reason for an alarm. */
const MAX_DELAY_AFTER_FAILURE = 2 * SECOND;

/** @type {(cluster: Cluster, query: string) => Pick<View, 'instances' | 'former' | 'events' | 'absent'>} */
const find = memoize((cluster, query) => {
    const names = query ? [...cluster.services, ...[...cluster.instances, ...cluster.former].map(it => it.name)] : [];
    const former = query.includes('state:') ? [] : search(cluster.former, query, names); // they have no state any more
    const gone = new Set(former.map(it => it.name));
    const matching = new Set(searchEvents(cluster.events, query, names));
    const events = cluster.events.filter(it => matching.has(it) || gone.has(it.member ?? ''));
    return { instances: search(cluster.instances, query, names), former, events, absent: searchAbsent(cluster.absent, query, names) };
});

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
    const found = find(cluster, query);
    const { instances, absent } = found;
    const rollouts = findRollouts(cluster, instances.map(it => it.service), now);
    // A service that never had an instance appears only in the diagnosis, so the words count as names too.
    const names = [...instances.flatMap(it => [it.service, it.node]), ...absent.map(it => it.name), ...wordsOf(query)];
    return {
        ...page,
        ...found,
        report,
        cluster,
        // The panel of a service shows its calls, so it exists only with the module for calls.
        service: cluster.self.hasCalls ? page.service : '',
        layout: page.layout && page.isPointerOverTiles ? page.layout : layoutFor(instances, absent),
        age,
        isStale: isStale(page, age),
        now,
        problems: query ? problemsOf(report.diagnosis, names) : report.diagnosis,
        rollouts,
        entries: listEntries(cluster, query ? found : undefined, rollouts, report.diagnosis, now),
    };
}
