/* Where the mouse pointer is, so that the page can keep its place below it. */

import { SECOND } from './facts/text.js';

/** The pointer counts as resting after this time. Then the page need not keep its place. */
const POINTER_RESTS = 10 * SECOND;

export const pointer = { x: 0, y: 0, movedAt: -Infinity };

export function elementUnderPointer() {
    const isResting = performance.now() - pointer.movedAt > POINTER_RESTS;
    return isResting
        ? undefined
        : document.elementFromPoint(pointer.x, pointer.y)?.closest('tr, li, section, h1');
}
