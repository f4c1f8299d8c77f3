/* The panel on the right, which explains one instance. */

import { endText } from '../facts/absent.js';
import { pageOf, whereToLook, whoIsAffected } from '../facts/advice.js';
import { servedText } from '../facts/calls.js';
import { instanceNamed } from '../facts/cluster.js';
import { describeDetection, findPhases, sinceLastRecovery } from '../facts/detection.js';
import { causeOfDeath, eventText } from '../facts/events.js';
import { complementOf, isSilent, reasonText, shapeOf, STATES, stateText } from '../facts/states.js';
import { clockWithSeconds, duration, exactDuration, pastTime, SECOND } from '../facts/text.js';
import { drawShape, html } from '../lib/draw.js';

/** @import { Cluster, Hint, Instance, Line, Panel, Phase, Step, View } from '../types.js' */

/** @param {View} view */
export function drawPanel(view) {
    if (!view.shown) {
        return null;
    }
    const { it, title, subtitle, verdict, affected, hints, phases, steps, facts } = explain(view);
    const header = html`${it && drawShape(shapeOf(it))}<span class="soft">${view.shown}${it?.zone ? `, zone ${it.zone}` : ''}</span>`;
    return drawAside(header, title, html`
        <p class="soft">${subtitle}</p>
        ${verdict && html`<p class="verdict">${drawText(verdict)}</p>`}
        ${affected && html`<h3>Who is affected</h3><p>${affected}</p>`}
        ${hints.length > 0 && drawHints(hints)}
        ${steps.length > 0 && html`
            <h3>${it && STATES[it.state].isUp ? 'What happened before' : 'How it was detected'}</h3>
            ${phases.length > 0 && drawPhases(phases)}
            ${drawSteps(steps, view.now)}`}
        <p class="actions">
            ${it?.service && view.cluster.self.hasCalls && html`<button class="link" data-service=${it.service}>Callers of ${it.service}</button>`}
            <button class="link" data-copy="text">Copy as text</button>
            <button class="link" data-copy="link">Copy link</button>
        </p>
        <dl class="facts">
            ${facts.map(([name, value]) => html`
                <div key=${name}><dt>${name}</dt><dd>${drawValue(value)}</dd></div>`)}
        </dl>`);
}

/**
 * Draws the frame of a panel.
 *
 * @param {Drawing} header
 * @param {string} title
 * @param {Drawing} content
 */
export function drawAside(header, title, content) {
    return html`
        <aside aria-labelledby="panel-title">
            <div>
                <header>${header}<button class="close" data-close><kbd>Esc</kbd> Close</button></header>
                <h2 id="panel-title" tabindex="-1">${title}</h2>
                ${content}
            </div>
        </aside>`;
}

/**
 * Returns the content of the panel as data, because "Copy as text" needs it too.
 *
 * @param {View} view
 * @returns {Panel}
 */
function explain(view) {
    const { cluster, shown, now } = view;
    const it = instanceNamed(cluster, shown);
    if (!it) {
        return explainFormerMember(shown, cluster, now);
    }
    const explanation = view.explanation?.isFor === shown ? view.explanation.answer : undefined;
    const all = (explanation?.steps ?? [])
        .filter(step => !step.earlier)
        .map(step => ({ ...step, at: Date.parse(step.at), millis: step.millis ?? 0, by: step.by ?? [] }));
    const steps = STATES[it.state].isUp ? all : sinceLastRecovery(all);
    const lines = describeDetection(steps, view, explanation);
    return {
        it,
        ...headline(it, steps, view),
        verdict: (isSilent(it) && lines.findLast(line => line.isVerdict)?.text) || '',
        // These two are about the present, which a stale page does not know.
        affected: view.isStale ? '' : whoIsAffected(it, cluster, explanation?.calls),
        hints: it.state === 'UP' || view.isStale ? [] : whereToLook(it, view, steps),
        phases: findPhases(it, steps, now),
        steps: lines,
        facts: listFacts(it, now),
    };
}

/**
 * @param {string} name
 * @param {Cluster} cluster
 * @param {number} now
 */
function explainFormerMember(name, cluster, now) {
    const it = cluster.former.findLast(other => other.name === name);
    const event = cluster.events.findLast(other => other.member === name);
    const fate = it?.ended ? endText(it.ended) : event && eventText([event], cluster);
    const evidence = it?.member.evidence;
    return {
        title: `${name} ${fate ?? 'is not known'}.`,
        subtitle: evidence ? `${causeOfDeath(1, evidence)}.` : 'It is no longer a member.',
        verdict: '',
        affected: '',
        hints: [],
        phases: [],
        steps: [],
        facts: it ? listFacts(it, now) : [],
    };
}

/**
 * @param {Instance} it
 * @param {Step[]} steps
 * @param {View} view
 */
function headline(it, steps, { now, isStale }) {
    if (it.state !== 'DEAD' && isStale) {
        return { title: `${it.label} was ${complementOf(it)} at ${clockWithSeconds(now)}.`, subtitle: 'Nothing later is known.' };
    }
    if (it.state !== 'DEAD') {
        return {
            title: `${it.label} is ${complementOf(it)}.`,
            subtitle: it.state === 'UP' && !it.reason ? `It has been ${stateText(it, now)}.` : reasonText([it], now),
        };
    }
    const probe = steps.find(step => step.kind === 'NO_REPLY');
    const time = clockWithSeconds(probe ? probe.at - probe.millis : (it.since ?? now));
    const hasEnded = it.member.evidence === 'CONNECTION_REFUSED';
    return {
        title: `${it.label} ${hasEnded ? 'ended' : 'stopped replying'} at ${time}.`,
        subtitle: hasEnded
            ? 'Its process has ended. Its machine still responds.'
            : 'No member has reached it since, by UDP or TCP.',
    };
}

/**
 * @param {Instance} it
 * @param {number} now
 */
function listFacts(it, now) {
    /** @param {string[]} fact */
    const isShown = ([name]) => !name.startsWith('management.') && !['zone', 'region'].includes(name);
    return [
        ['Address', it.service && it.endpoint],
        ['Node', it.node],
        ['Version', it.version],
        ['Requests', it.state === 'DEAD' ? '' : servedText(it)],
        ['Zone', [it.region, it.zone].filter(Boolean).join(', ')],
        ['Started', `${duration(now - it.started)} ago`],
        ['Its view', pageOf(it) ?? ''],
        ...Object.entries(it.metadata).filter(isShown),
    ].filter(([, value]) => value);
}

/** @param {Hint[]} hints */
function drawHints(hints) {
    return html`
        <h3>Where to look</h3>
        <ul class="hints">
            ${hints.map(({ isCause, text }) => html`
                <li>${drawShape(isCause ? 'look' : 'works')}<span>${drawText(text)}</span></li>`)}
        </ul>`;
}

/** @param {Phase[]} phases */
function drawPhases(phases) {
    return html`
        <ol class="phases">
            ${phases.map(({ name, color, millis }) => html`
                <li class=${color} style=${{ flexGrow: Math.min(4, Math.max(1, millis / SECOND)) }}>
                    <b>${exactDuration(millis)}</b><br />${name}
                </li>`)}
        </ol>`;
}

/**
 * @param {Line[]} steps
 * @param {number} now
 */
function drawSteps(steps, now) {
    return html`
        <ol class="steps">
            ${steps.map(({ at, text, color }) => html`
                <li class=${color}><time>${stepTime(at, now)}</time><span>${drawText(text)}</span></li>`)}
        </ol>`;
}

/**
 * Returns a time such as "03:12:09.4", because a detection may take less than a second.
 *
 * @param {number | undefined} at
 * @param {number} now
 */
function stepTime(at, now) {
    return at ? pastTime(at, now, time => `${clockWithSeconds(time)}.${Math.floor((time % SECOND) / 100)}`) : '';
}

/**
 * Draws a text in which *stars* mark what is bold.
 *
 * @param {string} text
 */
function drawText(text) {
    return text.split('*').map((part, i) => (i % 2 ? html`<b>${part}</b>` : part));
}

/** @param {string} value */
function drawValue(value) {
    return /^https?:\/\/\S+$/.test(value)
        ? html`<a href=${value} target="_blank" rel="noreferrer">${value.replace(/^https?:\/\//, '')}</a>`
        : value;
}

/**
 * Returns the explanation as a few lines of plain text, for pasting into a chat.
 *
 * @param {View} view
 */
export function explanationAsText(view) {
    const { title, subtitle, verdict, affected, hints, steps, facts } = explain(view);
    const lines = [
        `${title} ${subtitle}`,
        verdict,
        affected,
        ...hints.filter(hint => hint.isCause).map(({ text }) => `Check: ${text}`),
        ...steps.map(({ at, text }) => `${stepTime(at, view.now).padStart(10)}  ${text}`),
        facts.slice(0, 3).map(([name, value]) => `${name} ${value}`).join(', '),
    ];
    return [...lines.filter(Boolean).map(line => line.replaceAll('*', '')), location.href].join('\n');
}
