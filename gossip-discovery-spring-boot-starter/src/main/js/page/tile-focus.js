/* Moves the keyboard focus between the tiles of instances. */

/** @import { Instance } from './types.js' */

/** Only one tile can be reached with the Tab key. The arrow keys reach the others. */
export function makeTilesReachable() {
    if (!document.querySelector('.tile[tabindex="0"]')) {
        document.querySelector('button.tile')?.setAttribute('tabindex', '0');
    }
}

/** @param {HTMLElement} tile */
function focusTile(tile) {
    document.querySelector('.services .tile[tabindex="0"]')?.setAttribute('tabindex', '-1');
    tile.setAttribute('tabindex', '0');
    tile.focus();
}

function allTiles() {
    return [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('button.tile'))];
}

/**
 * @param {HTMLElement} tile
 * @param {string} key
 */
export function moveFocus(tile, key) {
    const tiles = allTiles();
    const i = tiles.indexOf(tile);
    /** @type {Record<string, () => HTMLElement | undefined>} */
    const moves = {
        ArrowLeft: () => tiles[i - 1],
        ArrowRight: () => tiles[i + 1],
        ArrowUp: () => nearestTile(tile, tiles.slice(0, i).reverse()),
        ArrowDown: () => nearestTile(tile, tiles.slice(i + 1)),
    };
    const next = moves[key]?.();
    if (next) {
        focusTile(next);
    }
}

/**
 * Returns the nearest tile in the next line of tiles.
 *
 * @param {HTMLElement} tile
 * @param {HTMLElement[]} others
 */
function nearestTile(tile, others) {
    const { top, left } = tile.getBoundingClientRect();
    const boxes = others.map(other => ({ other, box: other.getBoundingClientRect() }));
    const line = boxes.find(({ box }) => Math.abs(box.top - top) > 4)?.box.top;
    /** @param {{ box: DOMRect }} other */
    const distance = ({ box }) => Math.abs(box.left - left);
    return boxes.filter(({ box }) => box.top === line).sort((a, b) => distance(a) - distance(b))[0]?.other;
}

/** @param {Instance[]} instances */
export function focusNextTrouble(instances) {
    const tiles = allTiles();
    const start = tiles.findIndex(tile => tile === document.activeElement) + 1;
    const states = new Map(instances.map(it => [it.key, it.state]));
    /** @param {HTMLElement} tile */
    const isTrouble = tile => states.get(tile.dataset.key ?? '') !== 'UP';
    const next = [...tiles.slice(start), ...tiles.slice(0, start)].find(isTrouble);
    if (next) {
        focusTile(next);
    }
}
