/** Tracks the mouse pointer, so that redrawing the page does not move the content under it. */

import { SECOND } from './facts/text.js';

/** After the pointer has not moved for this long, the content under it no longer has to stay in place. */
const POINTER_RESTS = 10 * SECOND;

export const pointer = { x: 0, y: 0, movedAt: -Infinity };

export function elementUnderPointer() {
    const isResting = performance.now() - pointer.movedAt > POINTER_RESTS;
    return isResting
        ? undefined
        : document.elementFromPoint(pointer.x, pointer.y)?.closest('tr, li, section, h1');
}
