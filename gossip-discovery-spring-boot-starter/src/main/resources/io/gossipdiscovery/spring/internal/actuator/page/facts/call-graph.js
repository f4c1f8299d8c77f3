/* Who calls whom in the whole cluster. The node has merged the figures. */

import { clock, countOf, duration, exactDuration, HOUR, listOf, SECOND } from './text.js';

/** @import { CallGraph, Edge, Gap } from '../endpoint.js' */
/** @import { Instance, ReportedFault } from '../types.js' */

/** The time that the counts of an edge cover. */
const WINDOW_SECONDS = 30;

/** Fewer calls are given as numbers, because a percentage of them would mislead. */
export const MIN_CALLS_FOR_PERCENTAGE = 20;

/** @type {Record<Gap, string>} */
const GAPS = {
    SILENT: 'did not answer',
    TOO_OLD: 'cannot report calls, because of an earlier release',
    INVALID: 'sent an invalid answer',
    TRUNCATED: 'reported only a part of many services',
};

/**
 * @param {string} a
 * @param {string} b
 */
export function isSameName(a, b) {
    return a.toLowerCase() === b.toLowerCase();
}

/**
 * Gives each instance the faults that its callers report. One that is up, but fails their calls, gets the state FAILING.
 *
 * @param {Instance[]} instances
 * @param {CallGraph} [graph]
 */
export function setFaults(instances, graph) {
    const byName = Map.groupBy(listFaults(graph), it => it.instance);
    for (const it of instances) {
        it.faults = byName.get(it.name) ?? [];
        if (it.state === 'UP' && it.faults.some(({ fault }) => fault !== 'SLOW_OUTLIER')) {
            it.state = 'FAILING';
            it.since = undefined;
        }
    }
}

/**
 * @param {CallGraph} [graph]
 * @returns {ReportedFault[]}
 */
function listFaults(graph) {
    return (graph?.edges ?? []).flatMap(({ caller, faults }) => faults.map(fault => ({ ...fault, caller })));
}

/**
 * Returns a text that changes whenever the faults do.
 *
 * @param {CallGraph} [graph]
 */
export function faultsVersion(graph) {
    return listFaults(graph).map(({ caller, instance, fault }) => [caller, instance, fault]).join();
}

/**
 * Says what the callers of an instance report, such as "Seen from shop, most calls to it fail."
 *
 * @param {Instance} it
 */
export function faultsText({ faults }) {
    return [...Map.groupBy(faults, it => it.why)]
        .map(([why, all]) => `Seen from ${listOf(all.map(it => it.caller))}, ${why}.`)
        .join(' ');
}

/**
 * Returns the figures of an arrow, such as ["12/s, 40 ms", "3 % failed"].
 *
 * @param {Edge} edge
 * @param {number} now
 */
export function edgeFigures({ calls, failures, millis, lastCall, failingMembers }, now) {
    if (!calls) {
        return [`last call ${duration(now - Date.parse(lastCall))} ago`, failingMembers ? 'most failed' : ''];
    }
    const isHandful = calls < MIN_CALLS_FOR_PERCENTAGE;
    const perSecond = calls / WINDOW_SECONDS;
    const rate = isHandful ? `${calls} in ${WINDOW_SECONDS} s` : `${perSecond.toFixed(perSecond < 10 ? 1 : 0)}/s`;
    const time = millis && `, ${millis < SECOND ? `${millis} ms` : exactDuration(millis)}`;
    const failed = isHandful || !failures ? `${failures || 'none'}` : percentage(failures / calls);
    return [`${rate}${time || ''}`, `${failed} failed`];
}

/**
 * Returns a fraction as "33 %".
 *
 * @param {number} fraction
 */
export function percentage(fraction) {
    return `${fraction > 0 && fraction < 0.01 ? '<1' : Math.round(fraction * 100)} %`;
}

/**
 * Returns the time from which the calls are known, such as "09:12" or "3 days ago".
 *
 * @param {CallGraph} graph
 * @param {number} now
 */
export function knownSince({ since }, now) {
    const age = now - Date.parse(since);
    return age < 12 * HOUR ? clock(Date.parse(since)) : `${duration(age)} ago`;
}

/**
 * Says whose calls are unknown, or returns an empty string if every member that was asked has reported them.
 *
 * @param {CallGraph} graph
 */
export function gapsText({ missing }) {
    const parts = [...Map.groupBy(missing, it => it.gap)].map(
        ([gap, all]) => `${all.length === 1 ? all[0].member : countOf(all.length, 'member')} ${GAPS[gap]}`,
    );
    return parts.length ? `The picture of the calls is incomplete: ${listOf(parts)}.` : '';
}

/**
 * Says how many members have been asked, if they are only a sample.
 *
 * @param {CallGraph} graph
 */
export function sampleText({ asked, members }) {
    const sample = `${asked} of ${countOf(members, 'member')}`;
    return asked < members ? `The figures count a sample of ${sample}, spread evenly over the applications.` : '';
}
