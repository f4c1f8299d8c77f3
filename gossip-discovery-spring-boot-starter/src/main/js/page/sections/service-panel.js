/* The panel of a service: its charts, its callers on the left, and the services that it calls on the right. */

import { colorOf, edgeFigures, faultsText, gapsText, isSameName, sampleText } from '../facts/call-graph.js';
import { CALLS_MODULE } from '../facts/cluster.js';
import { problemsOf } from '../facts/search.js';
import { shapeOf } from '../facts/states.js';
import { countOf, pastTime } from '../facts/text.js';
import { drawShape, html } from '../lib/draw.js';
import { drawCharts, drawSeverity } from './charts.js';
import { MAX_LINES } from './not-called.js';
import { drawAside } from './panel.js';
import { problemSentence } from './problems.js';

/** @import { CallGraph, Edge, UncountedEdge } from '../endpoint.js' */
/** @import { Instance, View } from '../types.js' */

/** @param {View} view */
export function drawServicePanel(view) {
    const { service, cluster, report: { callGraph, diagnosis } } = view;
    if (!service) {
        return null;
    }
    const instances = cluster.instances.filter(it => isSameName(it.service, service));
    const problems = problemsOf(diagnosis, [service]).map(it => problemSentence(it, cluster));
    const faulty = instances.filter(it => it.faults.length);
    return drawAside(html`<span class="soft">Calls of the whole cluster</span>`, service, html`
        ${problems.map(({ fact, effect }) => html`<p>${fact} <span class="soft">${effect}</span></p>`)}
        ${callGraph && drawCharts(view, callGraph, instances)}
        ${callGraph ? drawPicture(view, callGraph, instances) : html`<p class="soft">The calls are unknown.</p>`}
        ${faulty.length > 0 && html`
            <h3>What callers report</h3>
            <ul class="hints">
                ${faulty.slice(0, MAX_LINES).map(it => html`
                    <li key=${it.key}>
                        ${drawShape(shapeOf(it))}
                        <span><button class="link" data-show=${it.name}>${it.label}</button><br />${faultsText(it)}</span>
                    </li>`)}
                ${faulty.length > MAX_LINES && html`<li class="soft">${faulty.length - MAX_LINES} more.</li>`}
            </ul>`}
        <p class="actions">
            ${instances.length > 0 && html`<button class="link" data-query=${service}>Search for its instances</button>`}
            <button class="link" data-copy="link">Copy link</button>
        </p>`);
}

/**
 * @param {View} view
 * @param {CallGraph} graph
 * @param {Instance[]} instances
 */
function drawPicture(view, graph, instances) {
    const { service, cluster, report, now } = view;
    const edges = [...graph.edges.toSorted((a, b) => Number(!a.failing) - Number(!b.failing)), ...graph.uncounted];
    const callers = edges.filter(it => isSameName(it.service, service));
    // An application with several services calls under the name of its first one.
    const applications = [service, ...new Set(instances.flatMap(it => it.member.services.slice(0, 1)))];
    const callees = edges.filter(it => applications.some(name => isSameName(it.caller, name)));
    const since = pastTime(Date.parse(graph.since), now);
    const running = instances.filter(it => it.state !== 'DEAD').length;
    const noCallers = `No caller with ${cluster.isMixed ? CALLS_MODULE : 'the starter'} since ${since}.`;
    const noCallees = instances.some(it => it.state !== 'DEAD' && !it.isCounted)
        ? `Only instances with ${CALLS_MODULE} report their calls.`
        : `No call through the starter since ${since}.`;
    return html`
        <div class="topology">
            <div class="callers">
                <h3>Callers</h3>
                ${drawArrows(callers, it => it.caller, view) || html`<p class="soft">${noCallers}</p>`}
            </div>
            <div class="middle ${colorOf(report, service)}">
                <b>${service}</b>
                <small>${running ? countOf(running, 'instance') : 'no instance'}</small>
            </div>
            <div class="callees">
                <h3>It calls</h3>
                ${drawArrows(callees, it => it.service, view) || html`<p class="soft">${noCallees}</p>`}
            </div>
        </div>
        <p class="soft note">
            ${gapsText(graph)} ${sampleText(graph)} Metrics cover the last minute, and each attempt counts. Clients of a bridge and
            calls that bypass the load balancer have no arrow.
        </p>`;
}

/**
 * @param {(Edge | UncountedEdge)[]} edges
 * @param {(edge: Edge | UncountedEdge) => string} nameOf returns the end of the arrow that is not the shown service
 * @param {View} view
 */
function drawArrows(edges, nameOf, { report, now }) {
    return edges.length > 0 && html`
        <ul>
            ${edges.map(edge => {
                const counted = 'lastMinute' in edge ? edge : undefined;
                const [rate, failed] = counted ? edgeFigures(counted, now) : ['not counted'];
                const color = counted?.failing ? colorOf(report, edge.service) : '';
                const style = color ? `fails ${color}` : counted?.lastMinute.calls === 0 ? 'idle' : '';
                return html`
                    <li key=${`${nameOf(edge)} ${!counted}`} data-service=${nameOf(edge)} class=${style}>
                        <button class="plain">${nameOf(edge)}</button>
                        <span class="arrow">${drawSeverity(color)}</span>
                        <small>${rate}</small>
                        <small>${counted?.failing ? html`<b>${failed}</b>` : failed}</small>
                        <small>${edge.members > 1 && `from ${countOf(edge.members, 'instance')}`}</small>
                    </li>`;
            })}
        </ul>`;
}
