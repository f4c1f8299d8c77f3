/* Finds elements, with the types that the callers need. */

/**
 * Returns an element that the page is known to have.
 *
 * @param {string} selector
 */
export function element(selector) {
    return /** @type {HTMLElement} */ (document.querySelector(selector));
}

/**
 * Returns the target of an event or its nearest ancestor that matches, or null.
 *
 * @param {Event} event
 * @param {string} selector
 * @returns {HTMLElement | null}
 */
export function closestTo({ target }, selector) {
    return target instanceof Element ? target.closest(selector) : null;
}

/**
 * Moves the focus to an element, if there is one.
 *
 * @param {Element | null} target
 * @param {FocusOptions} [options]
 */
export function focusOn(target, options = {}) {
    if (target instanceof HTMLElement) {
        target.focus(options);
    }
}
