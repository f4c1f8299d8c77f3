/* What the page knows, its address in the browser, and when it is drawn. */

import { element } from './lib/dom.js';
import { render } from './lib/draw.js';
import { elementUnderPointer } from './pointer.js';
import { drawError, drawPage, drawWaiting } from './sections/frame.js';
import { places } from './sections/tiles.js';
import { makeTilesReachable } from './tile-focus.js';
import { isStale, viewOf } from './view.js';

/** @import { Page } from './types.js' */

/**
 * Everything that the page knows. Change it with `change`.
 *
 * @type {Page}
 */
export const page = {
    ...readLocation(),
    hasFailed: false,
    failure: '',
    isPointerOverTiles: false,
    showsAllServices: false,
    showsAllEntries: false,
};

/** When the latest answer came, on both clocks of the browser. */
const received = { elapsed: 0, wall: 0 };

/** Reads the state that a link carries: ?q=stock+zone:b&show=stock-7, or ?service=stock */
export function readLocation() {
    const parameters = new URLSearchParams(location.search);
    return {
        query: parameters.get('q') ?? '',
        shown: parameters.get('show') ?? '',
        service: parameters.has('show') ? '' : (parameters.get('service') ?? ''),
    };
}

/**
 * Stores the page state in the URL, so that the Back button returns to the view from which a link was followed.
 *
 * @param {boolean} isNewEntry
 */
function writeLocation(isNewEntry) {
    const state = Object.entries({ q: page.query, show: page.shown, service: page.service });
    const parameters = new URLSearchParams(state.filter(([, value]) => value));
    const url = parameters.size ? `?${parameters}`.replaceAll('%3A', ':') : location.pathname;
    history[isNewEntry ? 'pushState' : 'replaceState'](null, '', url);
}

/**
 * Changes what the page shows, and draws it again.
 *
 * @param {Partial<Page>} changes
 * @param {boolean} [keepsEntry] whether another search or panel replaces the current entry of the browser's history
 */
export function change(changes, keepsEntry = false) {
    const before = { ...page };
    Object.assign(page, changes);
    if (changes.report) {
        Object.assign(received, { elapsed: performance.now(), wall: Date.now() });
    }
    if (page.query !== before.query) {
        places.clear();
        page.layout = undefined;
    }
    if (page.query !== before.query || page.shown !== before.shown || page.service !== before.service) {
        writeLocation(!keepsEntry);
    }
    draw();
}

/** The first clock may stand still while the machine sleeps, and the second may be set back. */
function ageOfAnswer() {
    return Math.max(performance.now() - received.elapsed, Date.now() - received.wall);
}

/** Returns what the page shows now, or undefined before the first answer. */
export function createView() {
    return viewOf(page, ageOfAnswer());
}

/** Draws the page if its data is old. No answer causes that while a request hangs. */
export function drawIfStale() {
    if (page.report && !document.hidden && isStale(page, ageOfAnswer())) {
        draw();
    }
}

/** Draws the page, or says that this has failed. */
export function draw() {
    try {
        drawView();
    } catch (error) {
        console.error(error);
        render(drawError(error, location.pathname), element('#page'));
    }
    const fact = element('.fact').textContent.replace(/\.$/, '');
    document.title = page.cluster ? `${fact} · ${page.cluster.name}` : fact;
}

/** The element under the mouse pointer stays in place, even if content above it grows. */
function drawView() {
    const anchor = elementUnderPointer();
    const top = anchor?.getBoundingClientRect().top ?? 0;
    const view = createView();
    page.layout = view?.layout;
    render(view ? drawPage(view, matchMedia('(max-width: 735px)').matches) : drawWaiting(page), element('#page'));
    if (anchor?.isConnected) {
        scrollBy(0, anchor.getBoundingClientRect().top - top);
    }
    makeTilesReachable();
}
