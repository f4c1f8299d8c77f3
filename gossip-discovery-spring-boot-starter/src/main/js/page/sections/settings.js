/* Part of the section "Compare": which members have another version or setting. Read on request. */

import { allOf, clock, compareNames, countOf, listOf } from '../facts/text.js';
import { html } from '../lib/draw.js';

/** @import { SettingsComparison } from '../endpoint.js' */
/** @import { Cluster, Settings, View } from '../types.js' */

/** The maximum number of members that are named. Further members are only counted. */
const MAX_NAMES = 6;

/** @param {View} view */
export function drawSettings({ cluster, settings }) {
    const differences = settings?.answer?.differences ?? [];
    return html`
        <p>
            <button class="link" data-settings>all settings</button>
            <span class="soft"> ${settings && settingsText(cluster, settings)}</span>
        </p>
        ${differences.length > 0 && drawSettingDifferences(cluster, differences)}`;
}

/**
 * @param {Cluster} cluster
 * @param {Settings} settings
 */
function settingsText(cluster, { answer, at }) {
    if (!answer) {
        return 'Asking all members…';
    }
    const { members, missing, common, differences } = answer;
    const all = (missing.length ? countOf : allOf)(members.length, 'member');
    const result = differences.length ? 'these differed.' : `${all} had version ${common.version} and the same settings.`;
    const silent = missing.length ? ` No answer from ${namesOf(cluster, missing)}.` : '';
    return `At ${clock(at)}, ${result}${silent}`;
}

/**
 * @param {Cluster} cluster
 * @param {SettingsComparison['differences']} differences
 */
function drawSettingDifferences(cluster, differences) {
    return html`
        <table class="differences">
            <thead><tr><th>Setting</th><th>Value</th><th>Members</th><th>Most have</th></tr></thead>
            <tbody>
                ${differences.map(({ setting, value, common, members }) => html`
                    <tr key=${`${setting}=${value}`}>
                        <th scope="row">${setting}</th>
                        <td>${value}</td>
                        <td>${namesOf(cluster, members)}</td>
                        <td>${common}</td>
                    </tr>`)}
            </tbody>
        </table>`;
}

/**
 * Returns the names of the members at some addresses.
 *
 * @param {Cluster} cluster
 * @param {string[]} addresses
 */
export function namesOf(cluster, addresses) {
    /** @param {string} address */
    const nameOf = address => cluster.members.find(member => member.address === address)?.name ?? address;
    return listOf(addresses.map(nameOf).sort(compareNames), MAX_NAMES);
}
