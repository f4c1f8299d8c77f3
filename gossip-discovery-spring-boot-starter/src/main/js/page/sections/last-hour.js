/* The section "Last hour": a time line, and one line for each entry. */

import { STATES } from '../facts/states.js';
import { clock, HOUR, MINUTE } from '../facts/text.js';
import { drawShape, html } from '../lib/draw.js';

/** @import { Entry, Rollout, View } from '../types.js' */

/** Number of entries before the button "Show more". */
const MAX_ENTRIES = 5;

/** The minimum distance between two marks on the time line. Closer marks would overlap on a phone. */
const MARK_DISTANCE = 3.5 * MINUTE;

/** @param {View} view */
export function drawLastHour(view) {
    const { entries, rollouts, showsAllEntries } = view;
    const latest = showsAllEntries ? entries : entries.slice(0, MAX_ENTRIES);
    return html`
        <section aria-labelledby="last-hour" class="last-hour">
            <h2 id="last-hour">Last hour</h2>
            ${(rollouts.length > 0 || entries.some(isMark)) && drawTimeline(view)}
            <ul class="rows">
                ${latest.map(drawEntry)}
                ${!latest.length && html`<li class="soft">Nothing happened.</li>`}
            </ul>
            ${latest.length < entries.length && html`
                <button class="link more" data-toggle="showsAllEntries">
                    Show ${entries.length - latest.length} more
                </button>`}
        </section>`;
}

/** @param {Entry} entry */
function drawEntry({ at, until = at, shape, name, text, show, find }) {
    const span = [...new Set([at, until].map(clock))].join('–');
    return html`
        <li key=${`${at} ${name} ${shape}`} class="clickable" data-show=${show} data-query=${find}>
            <span class="what">${drawShape(shape)}<time>${span}</time></span>
            <span class="why"><button class="plain">${name}</button> ${text}</span>
        </li>`;
}

/**
 * Whether an entry gets a mark on the time line. Normal starts and stops would be too many.
 *
 * @param {Entry} entry
 */
function isMark({ shape }) {
    return !['up', 'rollout', 'draining', 'starting'].includes(shape);
}

/**
 * Returns the entries that get a mark. Of those that are too close to each other, the most serious gets it.
 *
 * @param {Entry[]} entries
 */
function spreadMarks(entries) {
    const shapes = Object.values(STATES).map(state => state.shape);
    /** @type {Entry[]} */
    const marks = [];
    for (const entry of entries.filter(isMark).sort((a, b) => shapes.indexOf(b.shape) - shapes.indexOf(a.shape))) {
        if (marks.every(mark => Math.abs(mark.at - entry.at) >= MARK_DISTANCE)) {
            marks.push(entry);
        }
    }
    return marks;
}

/**
 * Draws the hour as a line with marks, and a bar for each rollout above it.
 *
 * @param {View} view
 */
function drawTimeline({ entries, rollouts, now }) {
    /** @param {number} time */
    const position = time => `${Math.max(0, 100 - ((now - time) / HOUR) * 100).toFixed(2)}%`;
    const lastTick = now - (now % (10 * MINUTE));
    const ticks = [0, 1, 2, 3, 4, 5].map(i => lastTick - i * 10 * MINUTE);
    return html`
        <div class="timeline" aria-hidden="true">
            ${rollouts.map(rollout => drawRollout(rollout, position, now))}
            <div class="axis">
                ${ticks.filter(time => now - time > MINUTE && now - time < 58 * MINUTE).map(time => html`
                    <span class="tick" key=${time} style=${{ left: position(time) }}>${clock(time)}</span>`)}
                ${spreadMarks(entries).map(({ at, name, shape }) => html`
                    <span class="mark" key=${`${at} ${name}`} style=${{ left: position(at) }}>
                        ${drawShape(shape)}
                    </span>`)}
            </div>
        </div>`;
}

/**
 * Draws how the share of the new version grew.
 *
 * @param {Rollout} rollout
 * @param {(time: number) => string} position
 * @param {number} now
 */
function drawRollout({ service, to, began, ended, total, starts }, position, now) {
    const end = ended ?? now;
    /** @param {number} time */
    const x = time => (((time - began) / Math.max(1, end - began)) * 100).toFixed(1);
    /** @param {number} count */
    const y = count => (100 - (count / total) * 100).toFixed(1);
    const steps = starts.map((time, i) => `H${x(time)}V${y(i + 1)}`).join('');
    // Check whether the label fits to the left of the bar.
    const hasRoom = now - began < 48 * MINUTE;
    return html`
        <div class="rollout" key=${service}>
            <div style=${{ left: position(began), right: `${((now - end) / HOUR) * 100}%` }}>
                <span class=${hasRoom ? '' : 'inside'}>${service} ${to}</span>
                <svg viewBox="0 0 100 100" preserveAspectRatio="none"><path d="M0 100${steps}H100V100Z" /></svg>
            </div>
        </div>`;
}
