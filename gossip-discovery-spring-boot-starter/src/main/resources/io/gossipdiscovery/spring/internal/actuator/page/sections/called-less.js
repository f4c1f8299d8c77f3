/* The section "Called less, and why", and the sentence about it. These instances are up, and can be called. */

import { whyFewerCalls } from '../facts/calls.js';
import { callable } from '../facts/cluster.js';
import { stateFact, STATES } from '../facts/states.js';
import { clock, countOf } from '../facts/text.js';
import { html } from '../lib/draw.js';
import { drawCauses, MAX_LINES, nameOfGroup } from './not-called.js';

/** @import { Cluster, Instance, View } from '../types.js' */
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

/**
 * Returns the headline for outliers. It contains no statistics, because screen readers would announce every change.
 *
 * @param {Cluster} cluster
 * @param {Instance[]} outliers
 */
export function outlierSentence({ instances }, outliers) {
    if (!outliers.length) {
        return undefined;
    }
    const [{ name, label, service, calls }] = outliers;
    const time = clock(Math.min(...outliers.flatMap(it => it.since ?? [])));
    const others = callable(instances).filter(it => it.service === service && it.state !== 'OUTLIER').length;
    const link = html`<button class="link" data-show=${name}>${label}</button>`;
    return {
        fact:
            outliers.length === 1
                ? html`${link} has been ${calls?.state === 'SLOW' ? 'slow' : 'failing calls'} since ${time}.`
                : `${outliers.length} instances have been slow or failing since ${time}.`,
        effect: outliers.every(it => it.service === service)
            ? `This application prefers the other ${others === 1 ? 'instance' : countOf(others, 'instance')} of ${service}.`
            : 'This application prefers the other instances of these services.',
    };
}
