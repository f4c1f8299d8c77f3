/* The section "Called less, and why". These instances are up, and can be called. */

import { whyFewerCalls } from '../facts/calls.js';
import { stateFact, STATES } from '../facts/states.js';
import { drawCauses, MAX_LINES, nameOfGroup } from './not-called.js';

/** @import { Instance, View } from '../types.js' */
/** @import { Cause } from './not-called.js' */

/** Outliers are shown only for this application, because each caller detects them independently. */
const WHO = 'by this application';

/** @param {View} view */
export function drawCalledLess({ instances }) {
    const all = instances.filter(it => it.state === 'OUTLIER');
    const lines = all.length > MAX_LINES ? [lineOfAll(all)] : all.map(lineOf);
    return drawCauses('called-less', 'Called less, and why', lines);
}

/**
 * @param {Instance} it
 * @returns {Cause}
 */
function lineOf(it) {
    return { name: it.label, shape: STATES[it.state].shape, text: whyFewerCalls(it), who: WHO, show: it.name };
}

/**
 * @param {Instance[]} all in the same state
 * @returns {Cause}
 */
function lineOfAll(all) {
    const [{ state }] = all;
    const text = 'Fail or are slow.';
    return { name: nameOfGroup(all), shape: STATES[state].shape, text, who: WHO, find: stateFact(state) };
}
