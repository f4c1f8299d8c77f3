/* The section "Services". Few instances get a column for each service, more of them a table. */

import { pageOf } from '../facts/advice.js';
import { sampleText } from '../facts/call-graph.js';
import { servedText } from '../facts/calls.js';
import { CALLS_MODULE } from '../facts/cluster.js';
import { reasonText, stateText } from '../facts/states.js';
import { compareNames, countOf, listOrCount } from '../facts/text.js';
import { html, memoize } from '../lib/draw.js';
import { drawServiceColumns } from './service-columns.js';
import { drawServiceTable } from './service-table.js';

/** @import { AbsentService, Cluster, Instance, Layout, Row, View } from '../types.js' */

const MAX_FEW = 12;
const MAX_SOME = 200;

/**
 * @param {Instance[]} instances
 * @param {AbsentService[]} absent
 * @returns {Layout}
 */
export function layoutFor(instances, absent) {
    const count = instances.length + absent.filter(it => !it.instances.length).length;
    if (count <= MAX_FEW) {
        return 'few';
    }
    return count <= MAX_SOME ? 'some' : 'many';
}

/** @param {View} view */
export function drawServices(view) {
    const rows = rowsOf(view.instances, view.absent);
    const graph = view.report.callGraph;
    return html`
        ${view.layout === 'few' ? drawServiceColumns(view, rows) : drawServiceTable(view, rows)}
        ${graph && graph.services.length > 0 && html`
            <p class="soft note">
                Metrics cover the last minute and charts 15 minutes. Each attempt counts. Shaded parts may
                lack requests, because a process has started since. ${sampleText(graph)}
            </p>`}
        ${drawUncounted([...new Set(graph?.uncounted.map(it => it.caller))])}
        ${view.cluster.self.hasCalls ? drawCoverage(view.cluster) : drawOtherPage(view.cluster)}`;
}

/** @param {Cluster} cluster */
function drawCoverage({ isMixed, live }) {
    const count = `${live.filter(it => it.hasCalls).length} of ${countOf(live.length, 'member')}`;
    return isMixed && html`<p class="soft note">Requests are counted by the members with the module ${CALLS_MODULE}: ${count}.</p>`;
}

/**
 * Names a member that has the module for calls, if there is one. The oldest is chosen, so that the name rarely changes.
 *
 * @param {Cluster} cluster
 */
function drawOtherPage({ instances }) {
    const all = instances.filter(it => it.member.hasCalls && it.state === 'UP').sort((a, b) => a.started - b.started);
    const it = all.find(pageOf) ?? all[0];
    // A member without a management port, such as a plain Java application, has no page.
    return it && html`
        <p class="soft note">
            ${pageOf(it)
                ? html`The <a href=${pageOf(it)} target="_blank" rel="noreferrer">page of ${it.label}</a> also shows the calls.`
                : html`${it.label} counts calls, and the command <code>gossip calls</code> lists them.`}
        </p>`;
}

/** @param {string[]} callers the applications that do not count their calls */
function drawUncounted(callers) {
    return callers.length > 0 && html`
        <p class="soft note uncounted">
            Calls from ${listOrCount(callers, 'application')} are counted only by the instances that serve them. For the metrics of each caller,
            set <code>gossip.discovery.load-balancer.enabled=true</code> in the callers.
        </p>`;
}

/**
 * Returns [service, instances] by name. Members without a service come last.
 *
 * @type {(instances: Instance[], absent: AbsentService[]) => Row[]}
 */
const rowsOf = memoize((instances, absent) => {
    const rows = Map.groupBy(instances, it => it.service);
    absent.forEach(({ name }) => rows.set(name, rows.get(name) ?? []));
    return [...rows].sort(([a], [b]) => Number(!a) - Number(!b) || compareNames(a, b));
});

/**
 * Draws what a small tile stands for, at the position in `view.hint`.
 *
 * @param {View} view
 */
export function drawTooltip({ cluster, now, hint }) {
    const it = cluster.instances.find(other => other.key === hint?.key);
    if (!hint || !it) {
        return null;
    }
    const facts = [it.zone && `Zone ${it.zone}`, it.version && `version ${it.version}`, it.endpoint];
    return html`
        <div id="tooltip" role="tooltip" style=${{ left: `${hint.left}px`, top: `${hint.top}px` }}>
            <b>${it.label}</b>, ${stateText(it, now)}<br />
            ${(it.state !== 'UP' || it.reason) && html`${reasonText([it], now)}<br />`}
            ${it.served && html`${servedText(it)}<br />`}
            ${facts.filter(Boolean).join(', ')}
        </div>`;
}
