/* Numbers, times and lists as people write them. Times and durations are in milliseconds. */

/** @import { Instant } from '../endpoint.js' */

export const SECOND = 1000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/**
 * Converts a time of the endpoint, if there is one.
 *
 * @param {Instant | undefined} text
 */
export function toTime(text) {
    return text ? Date.parse(text) : undefined;
}

/**
 * Returns a time as "03:12".
 *
 * @param {number} time
 */
export function clock(time) {
    const date = new Date(time);
    return [date.getHours(), date.getMinutes()].map(twoDigits).join(':');
}

/**
 * Returns a time as "03:12:09".
 *
 * @param {number} time
 */
export function clockWithSeconds(time) {
    return `${clock(time)}:${twoDigits(new Date(time).getSeconds())}`;
}

/**
 * Returns a time of the last hours in the given format, and an earlier one as "3 days ago".
 *
 * @param {number} time
 * @param {number} now
 */
export function pastTime(time, now, format = clock) {
    return now - time < 12 * HOUR ? format(time) : `${duration(now - time)} ago`;
}

/** @param {number} number */
function twoDigits(number) {
    return String(number).padStart(2, '0');
}

/**
 * Returns a duration in one unit, such as "9 s", "6 min" or "2 days".
 *
 * @param {number} millis
 */
export function duration(millis) {
    if (millis < MINUTE) {
        return `${Math.max(0, Math.round(millis / SECOND))} s`;
    }
    if (millis < HOUR) {
        return `${Math.floor(millis / MINUTE)} min`;
    }
    return millis < 2 * DAY ? `${Math.floor(millis / HOUR)} h` : `${Math.floor(millis / DAY)} days`;
}

/**
 * Returns a short duration more exactly, such as "40 ms" or "1.1 s".
 *
 * @param {number} millis
 */
export function exactDuration(millis) {
    if (millis > 0 && millis < 95) {
        return `${Math.ceil(millis)} ms`;
    }
    return millis < 10 * SECOND ? `${(millis / SECOND).toFixed(1)} s` : duration(millis);
}

/**
 * Returns "a, b and c", or "a, b and 7 others" if there are more than `most` items.
 *
 * @param {string[]} items
 */
export function listOf(items, most = Infinity) {
    const parts = items.length > most ? [...items.slice(0, most - 1), `${items.length - most + 1} others`] : items;
    return parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
}

/**
 * Returns up to three names, and otherwise their number, such as "4 services".
 *
 * @param {string[]} names
 * @param {string} noun
 */
export function listOrCount(names, noun) {
    return names.length > 3 ? countOf(names.length, noun) : listOf(names);
}

/**
 * Returns a number with its noun, such as "1 instance" or "1,000 instances".
 *
 * @param {number} number
 * @param {string} noun
 */
export function countOf(number, noun) {
    return `${number.toLocaleString('en')} ${noun}${number === 1 ? '' : 's'}`;
}

/**
 * Returns "the only instance", "both instances" or "all 3 instances".
 *
 * @param {number} number at least one
 * @param {string} noun
 */
export function allOf(number, noun) {
    return [`the only ${noun}`, `both ${noun}s`][number - 1] ?? `all ${countOf(number, noun)}`;
}

/**
 * Returns the form of a word or a phrase that fits a number.
 *
 * @param {number} number
 * @param {string} one
 * @param {string} many
 */
export function form(number, one, many) {
    return number === 1 ? one : many;
}

/** @param {string} text */
export function capitalize(text) {
    return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Compares names so that stock-9 comes before stock-10. */
export const compareNames = new Intl.Collator('en', { numeric: true }).compare;
