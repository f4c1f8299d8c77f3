/* The section "Called less, and why". These instances are up, and can be called. */

import { whyFewerCalls } from '../facts/calls.js';
import { stateFact, STATES } from '../facts/states.js';
import { drawCauses, MAX_LINES, nameOfGroup } from './not-called.js';

/** @import { View } from '../types.js' */

/** Outliers are shown only for this application, because each caller detects them independently. */
const WHO = 'by this application';

/** @param {View} view */
export function drawCalledLess({ instances }) {
    const all = instances.filter(it => it.state === 'OUTLIER');
    const line = { shape: STATES.OUTLIER.shape, who: WHO };
    const lines =
        all.length > MAX_LINES
            ? [{ ...line, name: nameOfGroup(all), text: 'Fail or are slow.', find: stateFact('OUTLIER') }]
            : all.map(it => ({ ...line, name: it.label, text: whyFewerCalls(it), show: it.name }));
    return drawCauses('called-less', 'Called less, and why', lines);
}
