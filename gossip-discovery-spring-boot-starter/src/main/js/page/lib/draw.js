/* Drawing with preact and htm, which preact.js and htm.js define. */

export const html = htm.bind(preact.h);
export const render = preact.render;

/**
 * Returns a function that keeps its last result, and calls `work` again only if an argument changes.
 *
 * @template {unknown[]} Arguments
 * @template Result
 * @param {(...args: Arguments) => Result} work
 * @returns {(...args: Arguments) => Result}
 */
export function memoize(work) {
    /** @type {{ args: Arguments, result: Result } | undefined} */
    let last;
    return (...args) => {
        if (!last || args.some((arg, i) => arg !== last?.args[i])) {
            last = { args, result: work(...args) };
        }
        return last.result;
    };
}

/**
 * Draws a symbol of page.html. Screen readers skip it, because a text beside it has the same meaning.
 *
 * @param {string} id
 */
export function drawShape(id) {
    return html`<svg class="shape" aria-hidden="true"><use href="#${id}" /></svg>`;
}
