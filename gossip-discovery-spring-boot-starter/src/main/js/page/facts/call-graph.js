/* Who calls whom in the whole cluster. The node has merged the figures. */

import { countOf, duration, exactDuration, listOf, listOrCount, SECOND } from './text.js';

/** @import { CallGraph, Edge, Gap, Metrics, Problem } from '../endpoint.js' */
/** @import { Cluster, Instance, Report, ReportedFault } from '../types.js' */

/** Fewer calls are given as numbers, because a percentage of them would mislead. */
const MIN_CALLS_FOR_PERCENTAGE = 20;

/** @type {Record<Gap, string>} */
const GAPS = {
    SILENT: 'did not answer',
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
 * Gives each instance the faults that its callers report. One that is up, but has a fault, is shown as avoided.
 *
 * @param {Instance[]} instances
 * @param {CallGraph} [graph]
 */
export function setFaults(instances, graph) {
    const byName = Map.groupBy(listFaults(graph), it => it.instance);
    for (const it of instances) {
        it.faults = byName.get(it.name) ?? [];
        if (it.state === 'UP' && it.faults.length) {
            it.state = 'AVOIDED';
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
 * Says what the callers of an instance report, such as "Seen from shop, it is ejected, because it refuses connections."
 *
 * @param {Instance} it
 */
export function faultsText({ faults }) {
    return [...Map.groupBy(faults, it => it.why)]
        .map(([why, all]) => `Seen from ${listOf(all.map(it => it.caller))}, ${why}.`)
        .join(' ');
}

/**
 * Returns the figures of an arrow, such as ["12/s, p95 40 ms", "3 % errors"].
 *
 * @param {Edge} edge
 * @param {number} now
 */
export function edgeFigures({ lastMinute: { calls, seconds, errors, waiting, p95Millis }, lastCall }, now) {
    const load = calls ? [rateText(calls / seconds), p95Text(p95Millis)] : [`last call ${duration(now - Date.parse(lastCall))} ago`];
    const outcome = [calls && errorsText(errors, calls), waiting && `${waiting} waiting`];
    return [load, outcome].map(parts => parts.filter(Boolean).join(', '));
}

/**
 * @param {Report} report
 * @param {string} service
 */
export function callsTo({ callGraph }, service) {
    return callGraph?.services.find(it => isSameName(it.service, service));
}

/**
 * Returns the color of the problem that the calls to a service belong to, or an empty string if the diagnosis has none.
 *
 * @param {Report} report
 * @param {string} service
 */
export function colorOf(report, service) {
    const { diagnosis } = report;
    const isFailing = callsTo(report, service)?.failing;
    /** @param {string[]} names */
    const hasService = names => names.some(name => isSameName(name, service));
    const problem = diagnosis.find(it => isAboutCalls(it) && hasService(it.services));
    return problem?.severity === 'CRITICAL' ? 'danger' : problem || isFailing ? 'caution' : '';
}

/** @param {Problem} problem */
export function isAboutCalls({ kind, affected }) {
    return affected.length > 0 || ['CALLS_FAIL', 'INSTANCES_FAIL', 'CLIENT_ERRORS', 'CALLS_SLOW'].includes(kind);
}

/**
 * Returns a sentence such as "None of 1,240 requests to orders and shop failed in the last minute.", or an empty string
 * if nothing is known about the requests.
 *
 * @param {CallGraph | undefined} graph
 * @param {Cluster} cluster
 */
export function measuredText(graph, { isMixed }) {
    const all = graph?.services ?? [];
    /** @param {'calls' | 'errors'} name */
    const sum = name => all.reduce((total, it) => total + it.lastMinute[name], 0);
    if (!graph || (isMixed && !sum('calls'))) {
        return '';
    }
    if (!sum('calls')) {
        return 'No requests were measured in the last minute.';
    }
    const names = all.filter(it => it.lastMinute.calls).map(it => it.service);
    const count = `${graph.asked < graph.members ? 'about ' : ''}${countOf(sum('calls'), isMixed ? 'counted request' : 'request')}`;
    const calls = `${count} to ${listOrCount(names, 'service')}`;
    if (!sum('errors')) {
        return `${sum('calls') === 1 ? '0' : 'None'} of ${calls} failed in the last minute.`;
    }
    const note = names.length > 1 ? ' A request counts at each service that it passes.' : '';
    return `${sum('errors').toLocaleString('en')} of ${calls} failed in the last minute.${note}`;
}

/** @param {number} perSecond */
export function rateText(perSecond) {
    const digits = { maximumFractionDigits: perSecond < 10 ? 1 : 0 };
    return perSecond < 1 ? `${Math.round(perSecond * 60)}/min` : `${perSecond.toLocaleString('en', digits)}/s`;
}

/** @param {number} millis zero if the latency is unknown */
export function latencyText(millis) {
    return millis >= SECOND ? exactDuration(millis) : millis ? `${millis} ms` : '';
}

/** @param {number} millis zero if the latency is unknown */
export function p95Text(millis) {
    return millis ? `p95\u00a0${latencyText(millis).replace(' ', '\u00a0')}` : '';
}

/**
 * Returns "no errors", "2 of 7 failed" or "24 % errors".
 *
 * @param {number} errors
 * @param {number} calls
 */
export function errorsText(errors, calls) {
    return errors ? `${shareText(errors, calls)} ${calls < MIN_CALLS_FOR_PERCENTAGE ? 'failed' : 'errors'}` : 'no errors';
}

/**
 * Returns what a row shows beside its columns, such as ["27 % client errors", "3 waiting"].
 *
 * @param {Metrics} metrics
 */
export function notesOf({ calls, clientErrors, redirects, waiting }) {
    return [
        clientErrors && `${shareText(clientErrors, calls)} client errors`,
        redirects && `${shareText(redirects, calls)} redirects`,
        waiting && `${waiting} waiting`,
    ].filter(Boolean);
}

/**
 * Returns a text such as "12/s, no errors, p95 40 ms".
 *
 * @param {Metrics} metrics
 */
export function metricsText(metrics) {
    const { calls, seconds, errors, p95Millis } = metrics;
    const ended = calls ? [rateText(calls / seconds), errorsText(errors, calls), p95Text(p95Millis)] : ['nothing in the last minute'];
    return [...ended, ...notesOf(metrics)].filter(Boolean).join(', ');
}

/**
 * Returns "none", "2 of 7" or "24 %", or an empty string if there were no calls.
 *
 * @param {number} part
 * @param {number} calls
 */
export function shareText(part, calls) {
    if (!part) {
        return calls ? 'none' : '';
    }
    return calls < MIN_CALLS_FOR_PERCENTAGE ? `${part} of ${calls}` : percentage(part / calls);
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
    return asked < members ? `The metrics are estimated from a sample of ${sample}.` : '';
}
