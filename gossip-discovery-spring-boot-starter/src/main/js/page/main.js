/* Starts the page. */

import { SECOND } from './facts/text.js';
import { clicked, fieldChanged, keyPressed, pointerMoved, showHint } from './input.js';
import { change, draw, drawIfStale, readLocation } from './page.js';
import { refresh, refreshExplanation } from './refresh.js';

document.addEventListener('click', clicked);
document.addEventListener('keydown', keyPressed);
document.addEventListener('pointermove', pointerMoved);
document.addEventListener('mouseover', showHint);
document.addEventListener('focusin', showHint);
document.addEventListener('input', fieldChanged);
document.addEventListener('visibilitychange', refresh);
addEventListener('popstate', () => {
    change(readLocation(), true);
    refreshExplanation();
});
setInterval(drawIfStale, SECOND);
document.getElementById('blocked')?.remove();
draw();
refresh();
