/* The section "Not called now, and why". */

import { absentReason, absentState, hasNoSubstitute } from '../facts/absent.js';
import { isSameName } from '../facts/call-graph.js';
import { byService } from '../facts/cluster.js';
import { reasonText, RECENT_DEATH, stateFact, STATES } from '../facts/states.js';
import { countOf, form } from '../facts/text.js';
import { drawShape, html } from '../lib/draw.js';

/** @import { Instance, View } from '../types.js' */

/** @typedef {{ name: string, shape: string, text: string, who: string, show?: string, find?: string }} Cause */

/** The maximum number of instances that get a line each. If there are more, they are grouped by cause. */
export const MAX_LINES = 8;

/** Reasons that apply only to the calls of this application. */
const OWN_REASONS = ['FILTERED', 'FAILING', 'EJECTED'];

const BY_US = 'by this application only';
const BY_ALL = 'by all callers';

/** @param {View} view */
export function drawNotCalled(view) {
    const instances = view.instances.filter(it => it.service && !it.callable);
    return drawCauses('not-called', 'Not called now, and why', [...listAbsent(view), ...listCauses(instances, view)]);
}

/**
 * @param {string} id
 * @param {string} title
 * @param {Cause[]} lines
 */
export function drawCauses(id, title, lines) {
    return lines.length > 0 && html`
        <section aria-labelledby=${id}>
            <h2 id=${id}>${title}</h2>
            <ul class="rows">
                ${lines.map(({ name, shape, text, who, show, find }) => html`
                    <li key=${`${shape} ${name}`} class="clickable" data-show=${show} data-query=${find}>
                        <span class="what">${drawShape(shape)}<button class="plain">${name}</button></span>
                        <span class="why">${text}</span>
                        <span class="who">${who}</span>
                    </li>`)}
            </ul>
        </section>`;
}

/**
 * Returns a line for each service that has no instance to show, those that existed first. An unknown name has none
 * while the diagnosis says the same.
 *
 * @param {View} view
 * @returns {Cause[]}
 */
function listAbsent({ absent, problems }) {
    const all = absent
        .filter(hasNoSubstitute)
        .filter(it => !problems.some(({ kind, subject }) => kind === 'MISSING_SERVICE' && isSameName(subject, it.name)))
        .filter(it => !it.instances.some(dead => it.ended[0]?.node === dead.node))
        .sort((a, b) => Number(a.state === 'UNKNOWN') - Number(b.state === 'UNKNOWN'));
    const lines = all
        .slice(0, MAX_LINES)
        .map(it => ({ name: it.name, shape: absentState(it).shape, text: absentReason(it), who: BY_ALL, find: it.name }));
    const rest = all.slice(MAX_LINES);
    const more = { name: `${rest.length} more`, text: `${form(rest.length, 'Has', 'Have')} no instance. See the services above.`, who: BY_ALL };
    return rest.length ? [...lines, { ...more, shape: absentState(rest[0]).shape }] : lines;
}

/**
 * Returns a line for each instance or, if there are many, for each cause.
 *
 * @param {Instance[]} instances
 * @param {View} view
 * @returns {Cause[]}
 */
function listCauses(instances, { rollouts, now }) {
    const isFew = instances.length <= MAX_LINES;
    const inRollout = new Set(rollouts.map(rollout => rollout.service));
    /** @param {Instance} it */
    const causeOf = it => {
        const isReplaced = ['STARTING', 'DRAINING'].includes(it.state) && inRollout.has(it.service);
        return isReplaced && !it.member.failingCheck ? 'rollout' : `${it.reason} ${it.state} ${it.member.evidence}`;
    };
    return [...Map.groupBy(instances, it => (isFew ? it.key : causeOf(it)))]
        .sort(([, a], [, b]) => urgency(a, now) - urgency(b, now))
        .map(([cause, all]) => {
            const [{ name, label, state, reason }] = all;
            const line = { shape: STATES[state].shape, who: OWN_REASONS.includes(reason ?? '') ? BY_US : BY_ALL };
            if (all.length === 1) {
                return { ...line, name: label, text: reasonText(all, now), show: name };
            }
            return cause === 'rollout'
                ? { ...line, name: `${all.length} in rollouts`, text: rolloutText(all), find: stateFact(state) }
                : { ...line, name: nameOfGroup(all), text: reasonText(all, now), find: stateFact(state) };
        });
}

/**
 * Returns the sort rank of a group of instances: recent failures first, then uncertain states such as suspect, older
 * failures, and finally planned states.
 *
 * @param {Instance[]} instances
 * @param {number} now
 */
function urgency([first], now) {
    const { isDownOrDead, isPlanned } = STATES[first.state];
    if (isDownOrDead) {
        return first.since && now - first.since < RECENT_DEATH ? 0 : 2;
    }
    return isPlanned || first.state === 'UP' ? 3 : 1;
}

/** @param {Instance[]} instances */
export function nameOfGroup(instances) {
    const [{ service }] = instances;
    if (instances.every(it => it.service === service)) {
        return `${instances.length} of ${service}`;
    }
    return instances.length === 2 ? instances.map(it => it.label).join(', ') : countOf(instances.length, 'instance');
}

/**
 * Returns a text such as "catalog: 3 starting, 3 draining. orders: 2 draining."
 *
 * @param {Instance[]} instances
 */
function rolloutText(instances) {
    /** @param {Instance[]} all */
    const countStates = all =>
        [...Map.groupBy(all, it => it.state)].map(([state, list]) => `${list.length} ${STATES[state].label}`);
    return byService(instances)
        .map(([service, all]) => `${service}: ${countStates(all).join(', ')}.`)
        .join(' ');
}
