/* What this application has seen of its own calls to an instance. */

import { capitalize, exactDuration, SECOND } from './text.js';

/** @import { FiguresDescriptor } from '../endpoint.js' */
/** @import { Cluster, Instance } from '../types.js' */

/**
 * Attaches the latest call statistics to the instances. Every response contains them, even if nothing else has changed.
 *
 * @param {Cluster} cluster
 * @param {FiguresDescriptor[]} calls
 */
export function setCalls({ instances }, calls) {
    const byKey = new Map(calls.map(it => [`${it.service}/${it.id}/${it.node}`.toLowerCase(), it]));
    instances.forEach(it => (it.calls = byKey.get(it.key.toLowerCase())));
}

/**
 * Returns a text such as "33 % of calls, 40 ms, 2 of 50 failed".
 *
 * @param {FiguresDescriptor} calls
 */
export function callsText({ share, millis, running, ended, failed }) {
    return [
        `${share > 0 && share < 0.01 ? '<1' : Math.round(share * 100)} % of calls`,
        millis && (millis < SECOND ? `${millis} ms` : exactDuration(millis)),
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
