/* The section "Compare": which members have the same view as this node, and the settings of all members. */

import { allOf, capitalize, countOf, form } from '../facts/text.js';
import { html } from '../lib/draw.js';
import { drawSettings, namesOf } from './settings.js';

/** @import { View } from '../types.js' */

/** @param {View} view */
export function drawComparison(view) {
    const { cluster, layout } = view;
    const doAgree = cluster.others.every(member => member.agrees !== false);
    if (!cluster.others.length || (layout === 'few' && cluster.isOnOneMachine && doAgree)) {
        return null;
    }
    return html`
        <section aria-labelledby="compare" class="side">
            <h2 id="compare">Compare</h2>
            <div>
                <p class="soft">${agreementText(view)}</p>
                ${drawSettings(view)}
            </div>
        </section>`;
}

/** @param {View} view */
function agreementText({ cluster, report }) {
    if (report.self.isolatedSince) {
        return 'No other member replies.';
    }
    const { others } = cluster;
    const disagreeing = others.filter(member => member.agrees === false).map(member => member.address);
    if (disagreeing.length) {
        return `${namesOf(cluster, disagreeing)} ${disagreeing.length === 1 ? 'disagrees' : 'disagree'} with this node.`;
    }
    const same = others.filter(member => member.agrees).length;
    if (same < others.length) {
        return `${same} of ${countOf(others.length, 'other member')} ${form(same, 'is', 'are')} known to have the same view.`;
    }
    return same === 1
        ? 'The other member has the same view as this node.'
        : `${capitalize(allOf(same, 'other member'))} have the same view as this node.`;
}
