/* The section "Failing calls", and the sentences about it. It shows what all callers report. */

import { faultsText, gapsText, UNKNOWN_CALLS } from '../facts/call-graph.js';
import { drawShape, html } from '../lib/draw.js';
import { MAX_LINES } from './not-called.js';

/** @import { Outage } from '../endpoint.js' */
/** @import { Sentence, View } from '../types.js' */

/** @param {View} view */
export function drawFailingCalls({ outages, instances, callGraph, areCallsUnknown }) {
    const services = new Set(outages.map(it => it.service.toLowerCase()));
    const lines = [
        ...outages.map(({ service, detail }) => ({ name: service, text: `Calls to it fail. ${detail}`, service, show: undefined })),
        ...instances
            .filter(it => it.state === 'FAILING' && !services.has(it.service.toLowerCase()))
            .map(it => ({ name: it.label, text: faultsText(it), service: undefined, show: it.name })),
    ];
    const gaps = callGraph ? gapsText(callGraph) : areCallsUnknown && UNKNOWN_CALLS;
    return html`
        ${lines.length > 0 && html`
            <section aria-labelledby="failing-calls">
                <h2 id="failing-calls">Failing calls <small>in the whole cluster</small></h2>
                <ul class="rows">
                    ${lines.slice(0, MAX_LINES).map(({ name, text, service, show }) => html`
                        <li key=${name} class="clickable" data-service=${service} data-show=${show}>
                            <span class="what">${drawShape('failing')}<button class="plain">${name}</button></span>
                            <span class="why">${text}</span>
                        </li>`)}
                </ul>
                ${lines.length > MAX_LINES && html`<p class="soft">${lines.length - MAX_LINES} more. The search finds them.</p>`}
            </section>`}
        ${gaps && html`<p class="soft gaps">${gaps}</p>`}`;
}

/**
 * @param {Outage} outage
 * @param {boolean} isOwn whether the calls of this application are among the failing ones
 * @returns {Sentence}
 */
export function outageSentence({ service, detail }, isOwn) {
    const link = html`<button class="link" data-service=${service}>${service}</button>`;
    return { fact: html`${isOwn ? 'Most calls' : 'Calls'} to ${link} fail.`, effect: detail, isAlarm: true };
}

/**
 * Returns the headline for instances that fail the calls of other applications, while their service works.
 *
 * @param {View} view
 * @returns {Sentence | undefined}
 */
export function failingInstancesSentence({ instances }) {
    const failing = instances.filter(it => it.state === 'FAILING');
    const [first] = failing;
    if (failing.length > 1) {
        return { fact: `${failing.length} instances fail calls.`, effect: `One is ${first.label}. ${faultsText(first)}` };
    }
    return first && {
        fact: html`<button class="link" data-show=${first.name}>${first.label}</button> fails calls.`,
        effect: faultsText(first),
    };
}
