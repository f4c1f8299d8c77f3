/* Presents the node's diagnosis. The section "Problems" has the entries that the headline does not tell. */

import { isAboutCalls } from '../facts/call-graph.js';
import { capitalize, clock, form, listOf } from '../facts/text.js';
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

/** The headline names at most this many services, and counts the others. */
const MAX_NAMES = 6;

/** @param {Problem} problem */
function hasRow({ severity, kind, affected }) {
    return severity === 'CRITICAL' || affected.length > 0 || !WITH_OWN_SECTION.includes(kind);
}

/**
 * Returns whether a problem is about an unknown name, with no counted calls that show an outage. A gateway may have
 * taken the name from a request.
 *
 * @param {Problem} problem
 */
function isOnlyAName({ kind, severity }) {
    return kind === 'MISSING_SERVICE' && severity !== 'CRITICAL';
}

/**
 * @param {View} view
 * @param {Problem} [told] the problem that the headline tells
 */
export function drawProblems({ problems, cluster }, told) {
    const rest = problems.filter(it => it !== told && hasRow(it));
    // Critical entries may follow the warnings of the services that they call, and are never cut off.
    const shown = rest.filter((it, i) => i < MAX_LINES || it.severity === 'CRITICAL');
    return rest.length > 0 && html`
        <section aria-labelledby="problems">
            <h2 id="problems">${told ? 'Other problems' : 'Problems'}</h2>
            <ul class="rows">
                ${shown.map(it => html`
                    <li key=${`${it.kind} ${it.subject}`}>
                        <span class="what">${drawShape(it.severity === 'CRITICAL' ? 'down' : 'suspect')}<b>${it.subject}</b></span>
                        <span class="why">${problemSentence(it, cluster).fact} <span class="soft">${problemSentence(it, cluster).effect}</span></span>
                        <span class="who">${it.severity === 'CRITICAL' && isAboutCalls(it) && 'affects calls now'}</span>
                    </li>`)}
            </ul>
            ${rest.length > shown.length && html`<p class="soft">${rest.length - shown.length} more. The search finds ${form(rest.length - shown.length, 'it', 'them')}.</p>`}
        </section>`;
}

/**
 * Counts and names the services if several have a problem now, and otherwise tells one entry. An entry about
 * this node or a whole zone is always told if it is the first.
 *
 * @param {Problem[]} problems at least one
 * @param {Cluster} cluster
 * @returns {Sentence}
 */
export function headlineOf(problems, cluster) {
    // A planned stop or a crash that others have absorbed stays listed for long, and must not blur a new outage.
    const current = problems.filter(it => it.service && !it.ended && hasRow(it) && !isOnlyAName(it));
    const services = [...new Map(current.map(it => [it.service.toLowerCase(), it.service])).values()];
    if (!problems[0].service) {
        return problemSentence(problems[0], cluster);
    }
    if (services.length < 2) {
        return problemSentence(current[0] ?? problems[0], cluster);
    }
    return {
        fact: `${services.length} services have problems: ${listOf(services, MAX_NAMES)}.`,
        isAlarm: problems.some(it => it.severity === 'CRITICAL'),
        isWarning: true,
    };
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
    const words = summary.replace(/\.$/, '').split(/(,? )/);
    const at = words.indexOf(subject);
    const when = [since && `since ${clock(Date.parse(since))}`, before && `before: ${before}`].filter(Boolean).join('; ');
    const effect = `${when && `${capitalize(when)}. `}${detail}`.replaceAll(' %', '\u00a0%');
    const parts = words.map((word, i) => (i === at && !isOnlyAName(problem) ? drawSubject(problem, cluster) : word));
    return { fact: html`${parts}.`, effect, isAlarm: severity === 'CRITICAL', isWarning: true, problem };
}

/**
 * @param {Problem} problem
 * @param {Cluster} cluster
 */
function drawSubject(problem, { instances, self }) {
    const { subject, services } = problem;
    const instance = instances.find(it => it.name === subject && it.service !== subject);
    if (instance) {
        return html`<button class="link" data-show=${subject}>${instance.label}</button>`;
    }
    if (self.hasCalls && isAboutCalls(problem)) {
        return html`<button class="link" data-service=${subject}>${subject}</button>`;
    }
    return services.includes(subject) ? html`<button class="link" data-query=${subject}>${subject}</button>` : subject;
}
