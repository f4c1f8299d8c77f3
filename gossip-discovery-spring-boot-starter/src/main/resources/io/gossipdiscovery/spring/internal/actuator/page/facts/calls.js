/* What this application has seen of its own calls to an instance. */

import { meanText, MIN_CALLS_FOR_PERCENTAGE, percentage } from './call-graph.js';
import { capitalize, countOf } from './text.js';

/** @import { FiguresDescriptor } from '../endpoint.js' */
/** @import { Cluster, Instance, OwnCalls } from '../types.js' */

/**
 * Attaches the latest call statistics to the instances. Every response contains them, even if nothing else has changed.
 *
 * @param {Cluster} cluster
 * @param {FiguresDescriptor[]} calls
 */
export function setCalls({ instances, self }, calls) {
    const caller = self.services[0] ?? 'this node';
    /** @type {Map<string, OwnCalls>} */
    const byKey = new Map();
    for (const all of Map.groupBy(calls, it => it.service).values()) {
        const isHandful = all.reduce((sum, it) => sum + it.ended, 0) < MIN_CALLS_FOR_PERCENTAGE;
        all.forEach(it => byKey.set(`${it.service}/${it.id}/${it.node}`.toLowerCase(), { ...it, caller, isHandful }));
    }
    instances.forEach(it => (it.calls = byKey.get(it.key.toLowerCase())));
}

/**
 * Returns a text such as "gets 33 % of the calls from shop, 40 ms, 2 of 20 failed".
 *
 * @param {OwnCalls} calls
 */
export function callsText({ caller, isHandful, share, millis, running, ended, failed }) {
    return [
        isHandful ? `${countOf(ended, 'call')} from ${caller}` : `gets ${percentage(share)} of the calls from ${caller}`,
        // The duration is that of successful calls, so it would hide that most calls time out.
        2 * failed <= ended && meanText(millis ?? 0),
        ended && (failed ? `${failed} of ${ended} failed` : '0 failed'),
        running && `${running} running`,
    ].filter(Boolean).join(', ');
}

/**
 * Says why an instance gets fewer calls, as a sentence.
 *
 * @param {Instance} it
 */
export function whyFewerCalls({ calls }) {
    return calls?.why ? `${capitalize(calls.why)}.` : '';
}
