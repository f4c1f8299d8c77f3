/* More than 12 instances: a row for each service, a column for each zone, a tile for each instance. */

import { absentState } from '../facts/absent.js';
import { colorOf } from '../facts/call-graph.js';
import { shapeOf, STATES } from '../facts/states.js';
import { countOf } from '../facts/text.js';
import { drawShape, html, memoize } from '../lib/draw.js';
import { drawCallsTo } from './charts.js';
import { drawServiceLink, inPlaces, tileName } from './tiles.js';

/** @import { AbsentService, Cluster, Instance, Row, View } from '../types.js' */

/** The maximum number of table rows. Beyond it, services without problems or rollouts are hidden behind a button. */
const MAX_ROWS = 40;

/** With more services than this, each of them gets a single line. */
const MAX_HIGH_ROWS = 15;

/** With more zones than this, one column holds all instances. */
const MAX_ZONES = 6;

/**
 * Draws the cells of the zones only if an argument has changed, because they may have 1,000 tiles.
 *
 * @type {(rows: Row[], cluster: Cluster, shown: string, keepGaps: boolean) =>
 *     { headers: Drawing[], cells: Map<string, Drawing[]> }}
 */
const drawZones = memoize((rows, cluster, shown, keepGaps) => {
    const zones = cluster.zones.length > MAX_ZONES || !cluster.zones.length ? [''] : cluster.zones;
    /** @type {(instances: Instance[], zone: string) => Instance[]} */
    const inZone = (instances, zone) => (zones.length > 1 ? instances.filter(it => it.zone === zone) : instances);
    return {
        headers: zones.map(zone => html`
            <th role="columnheader" key=${zone}>
                ${zone ? `Zone ${zone}` : 'Instances'} <span class="soft">${inZone(rows.flatMap(([, all]) => all), zone).length}</span>
            </th>`),
        cells: new Map(rows.map(([name, all]) => [name, zones.map(zone => drawCell(name, zone, inZone(all, zone), shown, keepGaps))])),
    };
});

/**
 * @param {View} view
 * @param {Row[]} rows
 */
export function drawServiceTable(view, rows) {
    const { cluster, layout } = view;
    const { hasCalls } = cluster.self;
    const { headers, cells } = drawZones(rows, cluster, view.shown, view.isPointerOverTiles);
    const isDense = layout === 'many' || rows.length > MAX_HIGH_ROWS;
    const visible = rows.length > MAX_ROWS && !view.showsAllServices ? mostInteresting(rows, view) : rows;
    return html`
        <section aria-labelledby="services">
            <table role="table" class=${`services ${layout} ${isDense ? 'dense' : ''}`} aria-labelledby="services"
                style=${{ '--zones': headers.length }}>
                <thead role="rowgroup">
                    <tr role="row">
                        <th role="columnheader"><h2 id="services">Services</h2></th>
                        ${hasCalls && html`<th role="columnheader" class="calls">Requests</th>`}
                        ${headers}
                    </tr>
                </thead>
                <tbody role="rowgroup">
                    ${visible.map(([service, all]) => html`
                        <tr role="row" key=${service}>
                            <th role="rowheader" scope="row">${drawServiceName(cluster, service, all)}</th>
                            ${hasCalls && html`<td role="cell" class="calls">${drawCallsTo(view, service)}</td>`}
                            ${all.length ? cells.get(service) : drawAbsent(cluster.absent.find(it => it.name === service))}
                        </tr>`)}
                </tbody>
            </table>
            ${visible.length < rows.length && html`
                <button class="link more" data-toggle="showsAllServices">
                    Show ${countOf(rows.length - visible.length, 'more service')}
                </button>`}
        </section>`;
}

/**
 * Returns the rows with trouble or a rollout, and others up to the limit.
 *
 * @param {Row[]} rows
 * @param {View} view
 */
function mostInteresting(rows, { report }) {
    /** @param {Row} row */
    const isInteresting = ([service, all]) =>
        !all.length || colorOf(report, service) || all.some(it => it.state !== 'UP' || !it.isLatest);
    const interesting = rows.filter(isInteresting);
    const others = rows.filter(row => !isInteresting(row));
    return [...interesting, ...others.slice(0, Math.max(0, MAX_ROWS - interesting.length))];
}

/**
 * Draws name, number of instances and version. During a rollout, draws both versions.
 *
 * @param {Cluster} cluster
 * @param {string} service
 * @param {Instance[]} all
 */
function drawServiceName(cluster, service, all) {
    const up = all.filter(it => STATES[it.state].isUp);
    const versions = [...Map.groupBy(up, it => it.version)].sort(
        ([, [a]], [, [b]]) => Number(b.isLatest) - Number(a.isLatest),
    );
    const isRollout = versions.length > 1;
    return html`
        ${drawServiceLink(cluster, service)}
        <small class=${isRollout ? 'only-dense' : ''}>
            ${all.length}${!isRollout && versions[0]?.[0] && html`<span class="version"> · ${versions[0][0]}</span>`}
        </small>
        ${isRollout && html`
            <small class="versions">
                ${versions.slice(0, 2).map(([version, list]) => html`
                    <span>${drawShape(list[0].isLatest ? 'up' : 'up-older')} ${version || 'none'} ×${list.length}</span>`)}
            </small>`}`;
}

/**
 * @param {string} service
 * @param {string} zone
 * @param {Instance[]} instances
 * @param {string} shown
 * @param {boolean} keepGaps
 */
function drawCell(service, zone, instances, shown, keepGaps) {
    return html`
        <td role="cell" key=${zone}>
            <span class="hidden">${cellText(service, zone, instances)}</span>
            ${inPlaces(`${service}/${zone}`, instances, keepGaps).map((it, i) =>
                it ? drawTile(it, shown) : html`<span key=${i} class="tile"></span>`)}
        </td>`;
}

/** @param {AbsentService | undefined} service */
function drawAbsent(service) {
    const state = service && absentState(service);
    return state && html`<td role="cell" class="absent">${drawShape(state.shape)}${state.text}</td>`;
}

/**
 * Draws a tile. Keys and screen readers reach it with the arrow keys: see tile-focus.js.
 *
 * @param {Instance} it
 * @param {string} shown
 */
function drawTile(it, shown) {
    const classes = ['tile', it.state !== 'UP' && 'not-up', it.name === shown && 'selected'];
    return html`
        <button key=${it.key} class=${classes.filter(Boolean).join(' ')} tabindex="-1"
            data-show=${it.name} data-key=${it.key} aria-label=${tileName(it)}>${drawShape(shapeOf(it))}</button>`;
}

/**
 * Describes a cell, such as "stock, zone b: 3 of 4 up, stock-7 dead".
 *
 * @param {string} service
 * @param {string} zone
 * @param {Instance[]} instances
 */
function cellText(service, zone, instances) {
    const others = instances.filter(it => it.state !== 'UP');
    const count = instances.filter(it => STATES[it.state].isUp).length;
    const up = instances.length ? `${count} of ${instances.length} up` : 'none';
    const names = others.slice(0, 5).map(it => `${it.label} ${STATES[it.state].label}`);
    return `${service}${zone && `, zone ${zone}`}: ${[up, ...names].join(', ')}`;
}
