/* The calls to a service as figures and charts: small in its row, and large in its panel. */

import { callsTo, colorOf, errorsText, isSameName, latencyText, metricsText, notesOf, p95Text, percentage, rateText, shareText } from '../facts/call-graph.js';
import { findRollouts } from '../facts/rollouts.js';
import { clock, MINUTE, SECOND } from '../facts/text.js';
import { drawShape, html } from '../lib/draw.js';

/** @import { CallGraph, ServiceMetrics } from '../endpoint.js' */
/** @import { Instance, View } from '../types.js' */

const STEP = 30 * SECOND;
const TICK = 5 * MINUTE;

/** A chart of shares reaches at least this high, so that a few failures look small. */
const MIN_TOP_SHARE = 0.1;

const SOURCES = { CALLERS: 'its callers', INSTANCES: 'its instances', SOME_CALLERS: 'only some of its callers' };

/**
 * @param {View} view
 * @param {string} service
 */
export function drawCallsTo({ report, cluster }, service) {
    const it = callsTo(report, service);
    const isPartial = cluster.partlyCounted.has(service.toLowerCase());
    if (!it || !report.callGraph) {
        return service && cluster.self.hasCalls && !isPartial && html`<div class="traffic"><span class="none">no requests measured</span></div>`;
    }
    const { calls, seconds, errors, waiting, p95Millis } = it.lastMinute;
    const { rates, failed, incomplete } = readChart(it, report.callGraph);
    const color = colorOf(report, service);
    const notes = notesOf(it.lastMinute);
    return html`
        <div class="traffic ${color}" data-service=${service}>
            ${drawBars(rates, Math.max(...rates), incomplete, rates.map((rate, i) => rate * failed[i]))}
            <span>${drawSeverity(color)}</span>
            ${calls > 0 && html`
                <span>${rateText(calls / seconds)}</span>
                <span>${errorsText(errors, calls)}</span>
                <span>${p95Text(p95Millis)}</span>`}
            ${!calls && html`<span class="wide">${waiting ? 'none ended' : 'no request'} in the last minute</span>`}
            ${notes.length > 0 && html`<span class="wide">${notes.join(', ')}</span>`}
            ${it.source === 'SOME_CALLERS' && html`<span class="wide">from some callers only</span>`}
            ${isPartial && html`<span class="wide">from members with the module only</span>`}
            ${it.versions.length > 1 && it.versions.map(({ name, lastMinute }) => html`
                <span class="of-version"><b>${name || 'no version'}</b> ${metricsText(lastMinute)}</span>`)}
        </div>`;
}

/** @param {string} color */
export function drawSeverity(color) {
    return color && drawShape(color === 'danger' ? 'down' : 'suspect');
}

/**
 * @param {View} view
 * @param {CallGraph} graph
 * @param {Instance[]} instances
 */
export function drawCharts(view, graph, instances) {
    const it = callsTo(view.report, view.service);
    const isPartial = view.cluster.partlyCounted.has(view.service.toLowerCase());
    if (!it) {
        return !isPartial && html`<p class="soft note">No requests to it have been measured.</p>`;
    }
    const { calls, seconds, errors, clientErrors, waiting, p50Millis, p95Millis, p99Millis } = it.lastMinute;
    const period = `in the last ${seconds < 60 ? `${seconds} s` : 'minute'}`;
    const isServed = it.source === 'INSTANCES';
    const chart = readChart(it, graph);
    const { start, rates, failed, incomplete } = chart;
    /** @param {number} time */
    const place = time => ({ left: `${((time - start) / (rates.length * STEP)) * 100}%` });
    const ticks = [0, 1, 2].map(i => (Math.ceil(start / TICK) + i) * TICK);
    const marks = listMarks(view, instances).filter(({ at }) => at >= start && at <= Date.parse(graph.time));
    /** @type {(name: string, value: string, values: number[], format: (top: number) => string, least?: number) => Drawing} */
    const drawChart = (name, value, values, format, least = 0) => {
        const top = Math.max(least, ...values);
        return html`
            <figure>
                <figcaption>${name} <b>${value}</b> <span class="soft">${value && period}</span> <small>${top > 0 && `0 to ${format(top)}`}</small></figcaption>
                <div>
                    ${drawBars(values, top, incomplete, values === failed ? failed : [])}
                    ${marks.map(({ at }) => html`<i style=${place(at)}></i>`)}
                </div>
            </figure>`;
    };
    return html`
        <div class="charts">
            ${drawChart('Request rate', `${rateText(calls / seconds)}${waiting ? `, ${waiting} waiting` : ''}`, rates, rateText)}
            ${drawChart('Error rate', shareText(errors, calls), failed, percentage, MIN_TOP_SHARE)}
            ${drawChart('Client errors (4xx)', shareText(clientErrors, calls), chart.clientErrors, percentage, MIN_TOP_SHARE)}
            ${drawChart('Latency (p95)', latencyText(p95Millis), it.chart.p95Millis, latencyText)}
            <div class="times">
                ${ticks.map(at => html`<span class="tick" style=${place(at)}>${clock(at)}</span>`)}
                ${marks.map(({ at, shape }) => html`<span class="mark" style=${place(at)}>${drawShape(shape)}</span>`)}
            </div>
            <p class="soft">
                Counted by ${SOURCES[it.source]}${isPartial && ', as far as they have the module'}.<br />
                ${p95Millis > 0 && ` Estimated latency: p50 ${latencyText(p50Millis)}, p95 ${latencyText(p95Millis)}, p99 ${latencyText(p99Millis)}.`}
            </p>
            ${marks.slice(-3).map(({ at, shape, text }) => html`<p>${drawShape(shape)} ${clock(at)} ${text}</p>`)}
            ${incomplete > 0 && html`
                <p class="soft">
                    ${isServed ? 'An instance' : 'A caller'} started at ${clock(Date.parse(it.completeSince))}, so the shaded part may lack requests.
                </p>`}
        </div>`;
}

/**
 * Returns the rollout and the deaths of the shown service, the oldest first.
 *
 * @param {View} view
 * @param {Instance[]} instances
 */
function listMarks({ cluster, service, now }, instances) {
    const deaths = cluster.events.filter(it => it.kind === 'DIED' && isSameName(it.service ?? '', service));
    return [
        ...findRollouts(cluster, instances.map(it => it.service), now).map(it => ({ at: it.began, shape: 'rollout', text: `rollout to ${it.to}` })),
        ...deaths.map(it => ({ at: it.at, shape: 'dead', text: `${it.member} died` })),
    ].sort((a, b) => a.at - b.at);
}

/**
 * Turns counts into calls a second and shares. `incomplete` is the number of steps whose rate may lack calls.
 *
 * @param {ServiceMetrics} service
 * @param {CallGraph} graph
 */
export function readChart({ chart, completeSince, lastMinute }, graph) {
    const { calls } = chart;
    const start = Date.parse(chart.start);
    const last = calls.length - 1;
    const now = Date.parse(graph.time);
    const firstCall = lastMinute.seconds < 60 ? now - lastMinute.seconds * SECOND : -Infinity;
    /** @type {(count: number, i: number) => number} */
    const rateOf = (count, i) => {
        // The last step may have only just begun, so its rate includes the step before it.
        const from = start + Math.min(i, last - 1) * STEP;
        const perMilli = i < last ? count / STEP : (calls[last - 1] + count) / (now - from);
        // The time before the first call is no part of a rate.
        return count && (from < firstCall ? lastMinute.calls / lastMinute.seconds : perMilli * SECOND);
    };
    const early = Math.max(0, Math.ceil((Date.parse(completeSince) - start) / STEP));
    /** @param {number[]} counts */
    const shares = counts => counts.map((count, i) => count && count / calls[i]);
    return {
        start,
        rates: calls.map(rateOf),
        failed: shares(chart.errors),
        clientErrors: shares(chart.clientErrors),
        incomplete: early < last ? early : calls.length,
    };
}

/**
 * @param {number[]} values
 * @param {number} top the value at the top of the chart
 * @param {number} incomplete how many of the first values may be too low
 * @param {number[]} failed the part of each value that has failed
 */
function drawBars(values, top, incomplete, failed) {
    /** @param {number[]} heights */
    const path = heights => heights.map((it, i) => (it ? `M${i} 1h.8v${(-it / top).toFixed(3)}h-.8z` : '')).join('');
    return html`
        <svg class="bars" viewBox="0 0 ${values.length} 1" preserveAspectRatio="none" aria-hidden="true">
            <path d=${path(values)} />
            <rect width=${incomplete} height="1" />
            <path class="fill danger" d=${path(failed)} />
        </svg>`;
}
