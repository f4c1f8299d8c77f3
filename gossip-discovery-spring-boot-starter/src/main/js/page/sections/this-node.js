/* The section "This node": its health, its connection to others, and what is wrong with it. */

import { countOf, exactDuration } from '../facts/text.js';
import { html } from '../lib/draw.js';

/** @import { Detection, Minutes, RejectedSender, SelfDescriptor } from '../endpoint.js' */
/** @import { View } from '../types.js' */

/** @param {View} view */
export function drawThisNode({ report: { self } }) {
    return html`
        <section aria-labelledby="this-node" class="side">
            <h2 id="this-node">This node</h2>
            <div>
                <dl class="figures">
                    ${drawHealth(self)}
                    ${drawRoundTrip(self.minutes)}
                    ${drawLoss(self.minutes)}
                    ${drawTraffic(self.minutes)}
                </dl>
                ${listProblems(self).map(text => html`<p key=${text}>${text}</p>`)}
                <p class="soft">${detectionText(self.detection)} ${encryptionText(self)}</p>
            </div>
        </section>`;
}

/** @param {SelfDescriptor} self */
function drawHealth({ localHealth, minutes }) {
    return localHealth
        ? drawFigure('Health', 'Slow', `score ${localHealth}, best is 0`, minutes.localHealth, 4)
        : drawFigure('Health', 'Good', '', minutes.localHealth, 4);
}

/** @param {Minutes} minutes */
function drawRoundTrip({ roundTripMicros }) {
    const sorted = roundTripMicros.filter(Boolean).sort((a, b) => a - b);
    const median = sorted[Math.floor(sorted.length / 2)];
    return median
        ? drawFigure('Round trip', `${(median / 1000).toFixed(1)} ms`, 'median', roundTripMicros)
        : drawFigure('Round trip', 'None', '', roundTripMicros);
}

/** @param {Minutes} minutes */
function drawLoss({ probes, retried, failed }) {
    /** @param {number[]} list */
    const sum = list => list.reduce((total, value) => total + value, 0);
    const answered = sum(probes) - sum(failed);
    const loss = (sum(retried) / Math.max(1, answered)) * 100;
    return drawFigure('Loss', `${loss.toFixed(1)} %`, `of ${countOf(answered, 'probe')}`, retried, 3);
}

/** @param {Minutes} minutes */
function drawTraffic({ bytes }) {
    const fullMinutes = bytes.length > 1 ? bytes.slice(0, -1) : bytes;
    return drawFigure('Traffic', `${((fullMinutes.at(-1) ?? 0) / 60_000).toFixed(1)} KB/s`, 'in and out', fullMinutes);
}

/**
 * @param {string} name
 * @param {string} value
 * @param {string} unit
 * @param {number[]} values
 * @param {number} [top] value at the top of the plot, unless there is a higher one
 */
function drawFigure(name, value, unit, values, top = 1) {
    return html`
        <div>
            <dt>${name}</dt>
            <dd><b>${value}</b> <small>${unit}</small>${drawPlot(values, top)}</dd>
        </div>`;
}

/**
 * Draws one value a minute as a line.
 *
 * @param {number[]} values
 * @param {number} top
 */
function drawPlot(values, top) {
    const highest = Math.max(top, ...values) * 1.25;
    const points = values.length > 1 ? values : [values[0], values[0]];
    /** @param {number} i */
    const x = i => ((i / (points.length - 1)) * 100).toFixed(1);
    /** @param {number} value */
    const y = value => (28 - (value / highest) * 26).toFixed(1);
    return html`
        <svg class="plot" viewBox="0 0 100 30" preserveAspectRatio="none" aria-hidden="true">
            <path d=${`M${points.map((value, i) => `${x(i)} ${y(value)}`).join('L')}`} />
        </svg>`;
}

/** @param {Detection} detection */
function detectionText({ preset, suspectAfterMillis, removedAfterMillis }) {
    const suspect = exactDuration(suspectAfterMillis);
    const removed = exactDuration(removedAfterMillis);
    return `${preset ? `Preset ${preset.toLowerCase()}` : 'Own timings'}: a killed process is removed in less than a
        second. A machine that stops replying is suspect after about ${suspect} and removed after ${removed}.`;
}

/** @param {SelfDescriptor} self */
function encryptionText({ encryption, address }) {
    switch (encryption) {
        case 'ON':
            return 'Traffic between members is encrypted.';
        case 'OFF':
            return 'Only this machine can reach the members.';
        default:
            return `Traffic is not encrypted: everybody who reaches ${address} can change what callers see.`;
    }
}

/** @type {Partial<Record<RejectedSender['reason'], string>>} */
const REJECTIONS = {
    CLUSTER: 'it belongs to another cluster',
    FOREIGN: 'it is another program',
    INVALID_INSTANCE: 'it registers an instance that callers must not use, see the log',
    NOT_ENCRYPTED: 'it does not encrypt',
    UNKNOWN_KEY: 'it uses another key',
    REPEATED: 'they were recorded and sent again',
    VERSION: 'it runs another version of gossip-discovery',
};

/**
 * Returns what is wrong with this node, or with others that try to reach it.
 *
 * @param {SelfDescriptor} self
 */
function listProblems({ localHealth, unreachableInstances, rejections, seeds }) {
    /** @param {RejectedSender['reason']} reason */
    const why = reason => REJECTIONS[reason] ?? reason.toLowerCase().replaceAll('_', ' ');
    return [
        ...(localHealth ? ['This node is slow to reply. Check its CPU, its garbage collection and its network.'] : []),
        ...unreachableInstances.map(
            endpoint => `Callers cannot connect to ${endpoint}. Check the registered address and the firewall.`,
        ),
        ...rejections.map(
            ({ from, reason, packets }) => `Ignored ${countOf(packets, 'packet')} from ${from}: ${why(reason)}.`,
        ),
        ...seeds
            .filter(seed => seed.failure)
            .map(({ source, failure }) => `Cannot look up the seed ${source}: ${failure}`),
    ];
}
