/* Starts the page. */

import { clicked, fieldChanged, keyPressed, pointerMoved, showHint } from './input.js';
import { draw, page, readLocation } from './page.js';
import { refresh } from './refresh.js';

document.addEventListener('click', clicked);
document.addEventListener('keydown', keyPressed);
document.addEventListener('pointermove', pointerMoved);
document.addEventListener('mouseover', showHint);
document.addEventListener('focusin', showHint);
document.addEventListener('input', fieldChanged);
document.addEventListener('visibilitychange', refresh);
addEventListener('popstate', () => {
    Object.assign(page, readLocation());
    draw();
});
document.getElementById('blocked')?.remove();
draw();
refresh();
