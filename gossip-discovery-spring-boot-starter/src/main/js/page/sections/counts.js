/** The row of instance counts below the headline. */

import { hasNoSubstitute } from '../facts/absent.js';
import { shapeOf, stateFact, STATES } from '../facts/states.js';
import { allOf, capitalize, countOf } from '../facts/text.js';
import { drawShape, html } from '../lib/draw.js';

/** @import { Cluster, Report, View } from '../types.js' */

/**
 * Draws the number of instances in each state. The counts serve both as a legend and as filter buttons.
 *
 * @param {View} view
 */
export function drawCounts({ cluster, report, instances, absent, query, layout }) {
    const order = Object.keys(STATES);
    const counts = [...Map.groupBy(instances, it => it.state)].sort(([a], [b]) => order.indexOf(a) - order.indexOf(b));
    const isFirstDay = cluster.isOnOneMachine && layout === 'few';
    const note = isFirstDay ? 'on this machine' : agreementText(cluster, report);
    const older = instances.filter(it => shapeOf(it) === 'up-older').length;
    const empty = absent.filter(hasNoSubstitute).length;
    const emptyShape = absent.some(it => hasNoSubstitute(it) && it.state !== 'UNKNOWN') ? 'absent' : 'unknown';
    return html`
        <p class="counts">
            ${counts.map(([state, { length }]) => html`
                <button key=${state} class="plain" data-fact=${stateFact(state)}
                    aria-pressed=${query.split(' ').includes(stateFact(state))}>
                    ${drawShape(STATES[state].shape)}<b>${length.toLocaleString('en')}</b> ${STATES[state].label}
                </button>
                ${state === 'UP' && older > 0 && drawLegend('up-older', older, 'of them with the previous version')}`)}
            ${empty > 0 && drawLegend(emptyShape, empty, `${empty === 1 ? 'service' : 'services'} without instances`)}
            ${!query && html`<span class="soft">${note}</span>`}
        </p>`;
}

/**
 * @param {string} shape
 * @param {number} count
 * @param {string} text
 */
function drawLegend(shape, count, text) {
    return html`<span class="legend">${drawShape(shape)}<b>${count.toLocaleString('en')}</b> ${text}</span>`;
}

/**
 * @param {Cluster} cluster
 * @param {Report} report
 */
function agreementText({ live, others }, { self }) {
    const disagreeing = others.filter(member => member.agrees === false).length;
    if (disagreeing) {
        return `${countOf(disagreeing, 'member')} ${disagreeing === 1 ? 'disagrees' : 'disagree'}`;
    }
    const doAgree = others.length > 0 && !self.isolatedSince && others.every(member => member.agrees);
    return doAgree ? `${capitalize(allOf(live.length, 'member'))} agree` : '';
}
