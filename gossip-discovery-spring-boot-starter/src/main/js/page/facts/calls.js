/* What an instance has served, and what this application has seen of its own calls to it. */

import { metricsText } from './call-graph.js';
import { capitalize } from './text.js';

/** @import { Cluster, Instance, Report } from '../types.js' */

/**
 * Attaches the latest metrics to the instances. Every response contains them, even if nothing else has changed.
 *
 * @param {Cluster} cluster
 * @param {Report} report
 */
export function setCalls({ instances, self }, { calls, callGraph }) {
    const own = new Map(calls.map(it => [`${it.service}/${it.id}/${it.node}`.toLowerCase(), it]));
    /** @type {Map<string, Instance['served']>} */
    const served = new Map();
    for (const { service, instances: measured } of callGraph?.services ?? []) {
        const total = measured.reduce((sum, it) => sum + it.lastMinute.calls / it.lastMinute.seconds, 0);
        for (const { name, lastMinute } of measured) {
            const share = total && lastMinute.calls / lastMinute.seconds / total;
            served.set(`${service}/${name}`.toLowerCase(), { ...lastMinute, share });
        }
    }
    for (const it of instances) {
        it.calls = own.get(it.key.toLowerCase());
        it.isCounted = self.hasCalls && it.member.hasCalls;
        it.isSampled = Boolean(callGraph && callGraph.asked < callGraph.members);
        it.served = served.get(`${it.service}/${it.node}`.toLowerCase());
    }
}

/**
 * Returns a text such as "served 12/s, no errors, p95 40 ms", or an empty string if its requests are not counted.
 *
 * @param {Instance} it
 */
export function servedText({ served, isCounted, isSampled }) {
    if (!isCounted) {
        return '';
    }
    return served ? `served ${metricsText(served)}` : `no requests measured${isSampled ? ', or not in the sample' : ''}`;
}

/**
 * Says why an instance gets fewer calls, as a sentence.
 *
 * @param {Instance} it
 */
export function whyFewerCalls({ calls }) {
    return calls?.why ? `${capitalize(calls.why)}.` : '';
}
