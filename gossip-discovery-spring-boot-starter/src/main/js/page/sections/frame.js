/* The order of the sections, and what surrounds them. */

import { gapsText } from '../facts/call-graph.js';
import { labelOf } from '../facts/cluster.js';
import { SECOND, clockWithSeconds } from '../facts/text.js';
import { drawShape, html } from '../lib/draw.js';
import { drawCalledLess } from './called-less.js';
import { drawComparison } from './compare.js';
import { drawCounts } from './counts.js';
import { drawLastHour } from './last-hour.js';
import { drawNotCalled } from './not-called.js';
import { drawPanel } from './panel.js';
import { drawProblems } from './problems.js';
import { ageText, drawSentence, findSentence } from './sentence.js';
import { drawServicePanel } from './service-panel.js';
import { drawServices, drawTooltip, layoutFor } from './services.js';
import { drawThisNode } from './this-node.js';
import { drawTryIt } from './try-it.js';

/** @import { Page, Sentence, View } from '../types.js' */

/**
 * Draws the page before the first answer.
 *
 * @param {Page} page
 */
export function drawWaiting({ hasFailed, failure }) {
    const fact = !hasFailed ? 'Reading the cluster…' : failure ? 'No usable reply from this node.' : 'No reply from this node.';
    return drawOnly({ fact, effect: failure });
}

/**
 * Replaces a page that cannot be drawn, whose last picture would pass for the present.
 *
 * @param {unknown} error
 * @param {string} overview the address of the page without a search or a panel
 */
export function drawError(error, overview) {
    return drawOnly({
        fact: 'This page cannot show the cluster.',
        effect: html`It keeps trying. Go to the <a href=${overview}>overview</a>, and please report this error: ${String(error)}`,
        isAlarm: true,
    });
}

/** @param {Sentence} sentence */
function drawOnly(sentence) {
    return html`<main class="left">${drawSentence(sentence)}</main>`;
}

/**
 * @param {View} view
 * @param {boolean} isPhone whether a panel fills the screen
 */
export function drawPage(view, isPhone) {
    const isNarrow = layoutFor(view.cluster.instances, view.cluster.absent) === 'few';
    const hasPanel = Boolean(view.shown || view.service);
    const hasServices = view.instances.length + view.absent.length > 0;
    const sentence = findSentence(view);
    const gaps = view.report.callGraph && gapsText(view.report.callGraph);
    const classes = ['left', isNarrow && 'narrow', hasPanel && 'beside-panel'];
    return html`
        <div class=${classes.filter(Boolean).join(' ')} inert=${hasPanel && isPhone}>
            ${drawHeader(view)}
            <main>
                ${drawSentence(sentence)}
                ${drawCounts(view)}
                ${drawProblems(view, sentence.problem)}
                ${gaps && html`<p class="soft gaps">${gaps}</p>`}
                ${hasServices && html`
                    ${drawServices(view)}
                    ${drawNotCalled(view)}
                    ${drawCalledLess(view)}
                    ${drawTryIt(view)}`}
                ${(hasServices || view.entries.length > 0) && drawLastHour(view)}
                ${!view.query && html`
                    ${drawComparison(view)}
                    ${drawThisNode(view)}`}
                ${drawTooltip(view)}
            </main>
            <footer>
                <span>Read-only</span>
                <a class="link" href="" target="_blank" data-json>JSON</a>
                <span><button class="link" data-keys>Keys</button> <kbd>?</kbd></span>
            </footer>
        </div>
        ${drawPanel(view)}
        ${drawServicePanel(view)}
        ${view.isStale && drawStaleBar(view)}`;
}

/** @param {View} view */
function drawHeader({ cluster, report, query, hasFailed, isStale, now }) {
    const pause = Math.round((report.pauseMillis ?? 0) / SECOND);
    const isLive = !hasFailed && !isStale;
    const ownName = labelOf(cluster, cluster.self.name);
    return html`
        <header>
            ${drawShape('logo')}
            <b>${cluster.name}</b>
            <span class="soft seen-by"><span>as </span>${ownName}<span> sees it</span></span>
            <label class="search">
                ${drawShape('search')}
                <input type="search" name="q" value=${query} placeholder="Service, instance, host, version"
                    aria-label="Search" autocomplete="off" spellcheck=${false} />
                ${query
                    ? html`<button data-query="" aria-label="Clear the search">${drawShape('clear')}</button>`
                    : html`<kbd>/</kbd>`}
            </label>
            <span class="live soft">
                <span class=${isLive ? 'light' : 'light danger'}></span>
                ${isLive ? html`${pause > 2 ? `Every ${pause} s, ` : html`<span class="word">Live, </span>`}${clockWithSeconds(now)}` : 'No reply'}
            </span>
        </header>`;
}

/**
 * Draws a bar that stays in sight, because the headline may be scrolled away or covered by a panel.
 *
 * @param {View} view
 */
function drawStaleBar(view) {
    return html`<p class="stale" role="status"><b>Not live.</b> ${ageText(view)}</p>`;
}
