/* The section "Compare": what another member sees differently, and the settings of all members. */

import { STATES } from '../facts/states.js';
import { clockWithSeconds, compareNames, countOf } from '../facts/text.js';
import { drawShape, html, memoize } from '../lib/draw.js';
import { drawSettings } from './settings.js';

/** @import { DifferencesDescriptor } from '../endpoint.js' */
/** @import { Member, View } from '../types.js' */

/** @typedef {DifferencesDescriptor['differences'][number]['here']} Seen */

/** @param {View} view */
export function drawComparison(view) {
    const { cluster, layout, comparedWith } = view;
    const comparison = view.comparison?.answer;
    const doAgree = cluster.others.every(member => member.agrees !== false);
    if (!cluster.others.length || (layout === 'few' && cluster.isOnOneMachine && doAgree)) {
        return null;
    }
    return html`
        <section aria-labelledby="compare" class="side">
            <h2 id="compare">Compare</h2>
            <div>
                <p>
                    ${drawMemberChoice(cluster.others, comparedWith)}
                    <span class="soft">${comparisonText(view)}</span>
                </p>
                ${comparison && comparison.total > 0 && comparison.name === comparedWith && drawDifferences(comparison)}
                ${drawSettings(view)}
            </div>
        </section>`;
}

/** @type {(others: Member[], chosen: string | undefined) => Drawing} */
const drawMemberChoice = memoize((others, chosen) => {
    const names = others.map(({ name }) => name).sort(compareNames);
    return html`
        <select aria-label="Compare with" name="with">
            <option value="" selected=${!chosen}>choose a member</option>
            ${names.map(name => html`<option key=${name} value=${name} selected=${name === chosen}>${name}</option>`)}
        </select>`;
});

/** @param {View} view */
function comparisonText({ cluster, comparedWith, comparison, report }) {
    if (report.self.isolatedSince) {
        return 'No other member replies.';
    }
    if (!comparedWith) {
        return similarityText(cluster.others);
    }
    if (comparison?.answer?.name !== comparedWith) {
        return 'Reading its view…';
    }
    const { failure, total, differences, address } = comparison.answer;
    const firewall = `so it misses larger updates. Check the firewall of ${address}.`;
    if (failure) {
        return {
            CONNECTION_REFUSED: `refuses TCP connections, ${firewall}`,
            NO_REPLY: `does not reply by TCP, ${firewall}`,
            INVALID: 'sends an answer that this version cannot read.',
        }[failure];
    }
    if (!total) {
        return 'has the same view as this node.';
    }
    return differences.every(it => !it.there)
        ? `does not know ${countOf(total, 'member')} yet.`
        : `sees ${countOf(total, 'member')} differently.`;
}

/** @param {Member[]} others */
function similarityText(others) {
    const same = others.filter(member => member.agrees).length;
    if (same < others.length) {
        return `${same} of ${countOf(others.length, 'other member')} are known to have the same view.`;
    }
    return same === 1
        ? 'The other member has the same view as this node.'
        : `All ${countOf(same, 'other member')} have the same view as this node.`;
}

/** @param {DifferencesDescriptor} comparison */
function drawDifferences({ name, total, differences }) {
    return html`
        <table class="differences">
            <thead><tr><th>Only what differs</th><th>This node</th><th>${name}</th><th>Since</th></tr></thead>
            <tbody>
                ${differences.map(({ name, here, there, since }) => html`
                    <tr key=${name}>
                        <th scope="row"><button class="plain" data-show=${name}>${name}</button></th>
                        <td>${drawSeen(here, there)}</td>
                        <td>${drawSeen(there, here)}</td>
                        <td>${since && clockWithSeconds(Date.parse(since))}</td>
                    </tr>`)}
            </tbody>
        </table>
        ${total > differences.length && html`<p class="soft">${total - differences.length} more</p>`}`;
}

/**
 * Draws what one node knows about a member, if the other one knows something else.
 *
 * @param {Seen} seen
 * @param {Seen} other
 */
function drawSeen(seen, other) {
    if (!seen) {
        return html`<span class="dot"></span> not known yet`;
    }
    const { label, shape } = STATES[seen.state];
    const looksEqual = other && other.state === seen.state && other.version === seen.version;
    const isOlder = (seen.revision ?? 0) < (other?.revision ?? 0);
    const facts = [label, seen.version, looksEqual && (isOlder ? 'older data' : 'newer data')];
    return html`${drawShape(shape)} ${facts.filter(Boolean).join(', ')}`;
}
