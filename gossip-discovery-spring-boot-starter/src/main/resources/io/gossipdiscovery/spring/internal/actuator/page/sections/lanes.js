/* The lanes of a service, which both layouts and the service's panel show as rows under it. */

import { callsTo, isSameName } from '../facts/call-graph.js';
import { STATES } from '../facts/states.js';
import { countOf } from '../facts/text.js';
import { drawShape, html } from '../lib/draw.js';

/** @import { LaneDescriptor } from '../endpoint.js' */
/** @import { Cluster, Report, ShownState } from '../types.js' */

/** The maximum number of lanes under a service. Its panel lists all. */
const MAX_LANES = 4;

/**
 * Returns the name under which the call graph has a service in a lane, such as "orders@pr-42".
 *
 * @param {LaneDescriptor} it
 */
export function laneName({ service, lane }) {
    return `${service}@${lane}`;
}

/**
 * Returns the lanes that have a service.
 *
 * @param {Cluster} cluster
 * @param {string} service
 */
export function lanesOf({ lanes }, service) {
    return lanes.filter(it => isSameName(it.service, service));
}

/**
 * @param {Report} report
 * @param {LaneDescriptor[]} lanes
 * @param {number} [limit]
 */
export function drawLanes(report, lanes, limit = MAX_LANES) {
    return lanes.length > 0 && html`
        <ul class="lanes">
            ${lanes.slice(0, limit).map(it => drawLane(report, it))}
            ${lanes.length > limit && html`
                <li><button class="link" data-service=${lanes[0].service}>${countOf(lanes.length - limit, 'more lane')}</button></li>`}
        </ul>`;
}

/**
 * Failures get no color, because a broken preview is no outage.
 *
 * @param {Report} report
 * @param {LaneDescriptor} lane
 */
function drawLane(report, lane) {
    const { calls = 0, errors = 0 } = callsTo(report, laneName(lane))?.lastMinute ?? {};
    const figures = calls > 0 && `, ${errors.toLocaleString('en')} of ${countOf(calls, 'call')} failed`;
    const usable = lane.instances.filter(it => it.callable);
    const [first] = usable.length ? usable : lane.instances;
    const { shape, label } = STATES[/** @type {ShownState} */ (first.state)];
    const where = usable.length > 1 ? countOf(usable.length, 'instance') : `${first.host}:${first.port}`;
    return html`
        <li key=${lane.lane}>
            ${drawShape(shape)}
            <span>
                Lane <button class="link" data-service=${laneName(lane)}>${lane.lane}</button>${' '}
                <small>${where}, ${label}${!usable.length && ': lane calls fail'}${figures}</small>
            </span>
        </li>`;
}
