/* Gives the page's scripts what they expect of a browser. Import this file before them. */

import { readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';

const LIBRARIES = new URL('../../main/resources/io/gossipdiscovery/spring/internal/actuator/page/lib/', import.meta.url);

globalThis.self ??= globalThis;
['preact.js', 'htm.js'].forEach(name => runInThisContext(readFileSync(new URL(name, LIBRARIES), 'utf8')));

// Node.js has these two only from the versions 21 and 20 on.
Map.groupBy ??= (items, keyOf) => {
    const groups = new Map();
    [...items].forEach((item, i) => {
        const key = keyOf(item, i);
        (groups.get(key) ?? groups.set(key, []).get(key)).push(item);
    });
    return groups;
};
Array.prototype.toSorted ??= function (compare) {
    return [...this].sort(compare);
};

const INLINE = ['b', 'a', 'button', 'code'];

/** Returns the text of a drawing, with a line for each element that is not part of a sentence. */
export function textOf(drawing) {
    if (Array.isArray(drawing)) {
        return drawing.map(textOf).join('');
    }
    if (drawing?.props) {
        const text = textOf(drawing.props.children);
        return INLINE.includes(drawing.type) ? text : `\n${text}\n`;
    }
    return ['string', 'number'].includes(typeof drawing) ? String(drawing) : '';
}
