/* What both layouts of the section "Services" need for their names and tiles. */

import { STATES } from '../facts/states.js';
import { html } from '../lib/draw.js';

/** @import { Cluster, Instance } from '../types.js' */

/**
 * The places of tiles: keys of instances, by service and zone. While the page is open, instances
 * keep their order and new ones come last.
 *
 * @type {Map<string, string[]>}
 */
export const places = new Map();

/**
 * Returns the instances of a cell in the order of their places.
 *
 * @param {string} cell
 * @param {Instance[]} instances
 * @param {boolean} keepGaps whether to return null for an instance that has left, so that nothing moves
 */
export function inPlaces(cell, instances, keepGaps) {
    const byKey = new Map(instances.map(it => [it.key, it]));
    const known = (places.get(cell) ?? []).filter(key => keepGaps || byKey.has(key));
    const isKnown = new Set(known);
    const added = instances.filter(it => !isKnown.has(it.key)).sort((a, b) => a.started - b.started);
    const keys = [...known, ...added.map(it => it.key)];
    places.set(cell, keys);
    return keys.map(key => byKey.get(key) ?? null);
}

/**
 * Draws the name of a service. A click shows its calls or, without the module for calls, searches for it.
 *
 * @param {Cluster} cluster
 * @param {string} service
 */
export function drawServiceLink({ self }, service) {
    const action = { [self.hasCalls ? 'data-service' : 'data-query']: service };
    return html`<button class=${service ? 'link' : 'plain'} ...${action} disabled=${!service}>${service || 'no service'}</button>`;
}

/**
 * Describes a tile for screen readers, such as "stock-7, dead, version 5.0.3, zone b".
 *
 * @param {Instance} it
 */
export function tileName({ label, state, version, zone }) {
    const facts = [label, STATES[state].label, version && `version ${version}`, zone && `zone ${zone}`];
    return facts.filter(Boolean).join(', ');
}
