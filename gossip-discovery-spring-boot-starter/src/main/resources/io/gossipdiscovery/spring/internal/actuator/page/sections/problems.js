/* Presents the node's diagnosis. Its first problem is the headline, and the section "Problems" has the others. */

import { isAboutCalls } from '../facts/call-graph.js';
import { capitalize, clock } from '../facts/text.js';
import { drawShape, html } from '../lib/draw.js';
import { MAX_LINES } from './not-called.js';

/** @import { Problem } from '../endpoint.js' */
/** @import { Cluster, Sentence, View } from '../types.js' */

/**
 * Unless they affect calls, these kinds are shown only by their own sections.
 *
 * @type {Problem['kind'][]}
 */
const WITH_OWN_SECTION = ['NO_INSTANCE', 'INSTANCES_LOST', 'VIEWS_DIFFER', 'CALLS_UNKNOWN'];

/**
 * @param {View} view
 * @param {Problem} [told] the problem that the headline tells
 */
export function drawProblems({ problems, cluster }, told) {
    const rest = problems.filter(it => it !== told && (it.severity === 'CRITICAL' || !WITH_OWN_SECTION.includes(it.kind)));
    return rest.length > 0 && html`
        <section aria-labelledby="problems">
            <h2 id="problems">${told ? 'Other problems' : 'Problems'}</h2>
            <ul class="rows">
                ${rest.slice(0, MAX_LINES).map(it => html`
                    <li key=${`${it.kind} ${it.subject}`}>
                        <span class="what">${drawShape(it.severity === 'CRITICAL' ? 'down' : 'suspect')}<b>${it.subject}</b></span>
                        <span class="why">${problemSentence(it, cluster).fact} <span class="soft">${problemSentence(it, cluster).effect}</span></span>
                        <span class="who">${it.severity === 'CRITICAL' && isAboutCalls(it) && 'affects calls now'}</span>
                    </li>`)}
            </ul>
            ${rest.length > MAX_LINES && html`<p class="soft">${rest.length - MAX_LINES} more. The search finds them.</p>`}
        </section>`;
}

/**
 * Turns the subject in a problem's summary into a link, and adds the time and the earlier level to its detail.
 *
 * @param {Problem} problem
 * @param {Cluster} cluster
 * @returns {Sentence}
 */
export function problemSentence(problem, cluster) {
    const { subject, summary, detail, since, before, severity } = problem;
    const words = summary.replace(/\.$/, '').split(' ');
    const at = words.indexOf(subject);
    const when = [since && `since ${clock(Date.parse(since))}`, before && `before: ${before}`].filter(Boolean).join('; ');
    const effect = `${when && `${capitalize(when)}. `}${detail}`.replaceAll(' %', '\u00a0%');
    const parts = words.flatMap((word, i) => [i > 0 && ' ', i === at ? drawSubject(problem, cluster) : word]);
    return { fact: html`${parts}.`, effect, isAlarm: severity === 'CRITICAL', problem };
}

/**
 * @param {Problem} problem
 * @param {Cluster} cluster
 */
function drawSubject(problem, { instances }) {
    const { subject, services } = problem;
    const instance = instances.find(it => it.name === subject && it.service !== subject);
    if (instance) {
        return html`<button class="link" data-show=${subject}>${instance.label}</button>`;
    }
    if (isAboutCalls(problem)) {
        return html`<button class="link" data-service=${subject}>${subject}</button>`;
    }
    return services.includes(subject) ? html`<button class="link" data-query=${subject}>${subject}</button>` : subject;
}
