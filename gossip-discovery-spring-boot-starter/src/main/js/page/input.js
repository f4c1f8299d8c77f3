/** Handles mouse, keyboard and link events, with one page-wide listener for each kind of event. */

import { toggleFact } from './facts/search.js';
import { closestTo, element, focusOn } from './lib/dom.js';
import { html, render } from './lib/draw.js';
import { change, createView, page } from './page.js';
import { pointer } from './pointer.js';
import { readSettings, refreshExplanation } from './refresh.js';
import { explanationAsText } from './sections/panel.js';
import { focusNextTrouble, moveFocus } from './tile-focus.js';

const KEYS = [
    ['/', 'Search'],
    ['n', 'Next instance that is not up'],
    ['← ↑ → ↓', 'Move between instances'],
    ['Enter', 'Explain an instance'],
    ['Esc', 'Close'],
    ['?', 'Show these keys'],
];

/**
 * The element to return to when the panel closes.
 *
 * @type {Element | null}
 */
let origin = null;

/**
 * Opens the panel of a member or of a service.
 *
 * @param {string} shown
 * @param {string} service
 */
function openPanel(shown, service) {
    origin = document.activeElement?.closest('aside') ? origin : document.activeElement;
    change({ shown, service, hint: undefined });
    refreshExplanation();
    document.getElementById('panel-title')?.focus({ preventScroll: true });
}

function closePanel() {
    change({ shown: '', service: '' });
    focusOn(origin?.isConnected ? origin : document.querySelector('.tile'));
}

/**
 * What a click does, by the data attribute of the element.
 *
 * @type {Record<string, (value: string, target: HTMLElement) => void>}
 */
const ACTIONS = {
    show: name => openPanel(name, ''),
    service: name => openPanel('', name),
    query: query => {
        change({ query, service: '' });
        scrollTo(0, 0);
    },
    fact: fact => change({ query: toggleFact(page.query, fact) }),
    toggle: name => change({ [name]: true }),
    copy,
    close: closePanel,
    settings: readSettings,
    keys: showKeys,
    json: (_, link) => openJson(link),
};

/** @param {MouseEvent} event */
export function clicked(event) {
    const selector = ['a', ...Object.keys(ACTIONS).map(name => `[data-${name}]`)].join();
    const target = closestTo(event, selector);
    const name = Object.keys(ACTIONS).find(action => target?.dataset[action] !== undefined);
    if (name && target) {
        ACTIONS[name](target.dataset[name] ?? '', target);
    }
    if (name && document.activeElement === document.body) {
        // The clicked element no longer exists, so move the focus elsewhere.
        focusOn(document.querySelector('.counts button'), { preventScroll: true });
    }
}

/**
 * Points a link to the raw JSON. The link embeds the data, because the endpoint's URL would give a browser this HTML
 * page again.
 *
 * @param {HTMLElement} link
 */
function openJson(link) {
    const json = JSON.stringify(page.report, null, 2);
    link.setAttribute('href', URL.createObjectURL(new Blob([json], { type: 'application/json' })));
}

/**
 * Copies a text. Browsers offer their clipboard only to pages from HTTPS or this machine.
 *
 * @param {string} what
 * @param {HTMLElement} button
 */
async function copy(what, button) {
    const text = textToCopy(what, button) ?? '';
    if (navigator.clipboard) {
        await navigator.clipboard.writeText(text);
    } else {
        const field = document.createElement('textarea');
        field.value = text;
        button.after(field);
        field.select();
        document.execCommand('copy');
        field.remove();
    }
    const label = button.textContent;
    button.textContent = 'Copied';
    setTimeout(() => (button.textContent = label), 1500);
}

/**
 * @param {string} what
 * @param {HTMLElement} button
 */
function textToCopy(what, button) {
    if (what === 'text') {
        const view = createView();
        return view && explanationAsText(view);
    }
    return what === 'link' ? location.href : button.parentElement?.querySelector('code')?.textContent;
}

/* Keys */

/** @param {KeyboardEvent} event */
export function keyPressed(event) {
    const tile = closestTo(event, '.tile');
    const isTyping = closestTo(event, 'input, textarea, dialog');
    if (event.ctrlKey || event.metaKey || event.altKey) {
        return;
    }
    if (event.key === 'Escape') {
        escape(event);
    } else if (tile && event.key.startsWith('Arrow')) {
        event.preventDefault();
        moveFocus(tile, event.key);
    } else if (!isTyping && event.key in LETTER_KEYS && areLettersOn()) {
        event.preventDefault();
        LETTER_KEYS[event.key]();
    }
}

/** @type {Record<string, () => void>} */
const LETTER_KEYS = {
    '/': () => element('[name=q]').focus(),
    n: () => focusNextTrouble(page.cluster?.instances ?? []),
    '?': showKeys,
};

/** @param {KeyboardEvent} event */
function escape(event) {
    if (page.hint) {
        change({ hint: undefined });
    } else if (closestTo(event, '[name=q]') && page.query) {
        change({ query: '' });
    } else if ((page.shown || page.service) && !document.querySelector('dialog[open]')) {
        closePanel();
    }
}

const LETTERS = 'gossip-discovery.letter-keys';

function areLettersOn() {
    try {
        return localStorage.getItem(LETTERS) !== 'off';
    } catch {
        return true; // the browser forbids to store anything
    }
}

function showKeys() {
    const dialog = /** @type {HTMLDialogElement} */ (element('#keys'));
    const form = html`
        <form method="dialog">
            <h2>Keys</h2>
            <dl>${KEYS.map(([key, text]) => html`<div><dt><kbd>${key}</kbd></dt><dd>${text}</dd></div>`)}</dl>
            <label><input type="checkbox" name="letters" checked=${areLettersOn()} /> Use the keys /, n and ?</label>
            <button class="link">Close</button>
        </form>`;
    render(form, dialog);
    dialog.showModal();
}

/* Tooltips */

/** @param {UIEvent} event */
export function showHint(event) {
    const tile = closestTo(event, '.services button.tile');
    if (tile?.dataset.key === page.hint?.key) {
        return;
    }
    if (!tile) {
        change({ hint: undefined });
        return;
    }
    const main = element('main').getBoundingClientRect();
    const box = tile.getBoundingClientRect();
    const left = Math.max(8, Math.min(box.left - main.left - 8, main.width - 310));
    change({ hint: { key: tile.dataset.key, left, top: box.bottom - main.top + 6 } });
}

/** @param {PointerEvent} event */
export function pointerMoved(event) {
    Object.assign(pointer, { x: event.clientX, y: event.clientY, movedAt: performance.now() });
    page.isPointerOverTiles = Boolean(closestTo(event, '.services, .large-tiles'));
}

/* Fields */

/** @param {Event} event */
export function fieldChanged({ target }) {
    const { name, value, checked } = /** @type {HTMLInputElement} */ (target);
    if (name === 'q') {
        // A search gets one entry in the history, and not one for each key.
        change({ query: value }, page.query !== '');
    } else if (name === 'letters') {
        localStorage.setItem(LETTERS, checked ? 'on' : 'off');
    }
}
