/* Describes step by step how a failure was detected. *Stars* mark bold text. */

import { labelOf } from './cluster.js';
import { isSilent } from './states.js';
import { allOf, capitalize, countOf, exactDuration, form, listOf } from './text.js';

/** @import { ExplanationDescriptor, FailureEvidence } from '../endpoint.js' */
/** @import { Instance, Line, Phase, Step, View } from '../types.js' */

/** @typedef {Step & { isFirstSuspicion: boolean }} MergedStep */
/** @typedef {(names: string[]) => string} NameList */

/** @type {Record<FailureEvidence, string>} */
const WHAT_THEY_GOT = {
    CONNECTION_REFUSED: 'a refused connection',
    FROZEN: 'a connection but no reply',
    NO_REPLY: 'no reply either',
};

/**
 * Returns the steps of the latest failure, without those of earlier ones from which the member has recovered.
 *
 * @param {Step[]} steps
 */
export function sinceLastRecovery(steps) {
    const failure = steps.findLastIndex(step => ['NO_REPLY', 'SUSPECTED', 'DECLARED_DEAD'].includes(step.kind));
    const recovery = steps.findLastIndex((step, i) => i < failure && ['REPLY', 'REFUTED'].includes(step.kind));
    return steps.slice(recovery + 1);
}

/**
 * Returns how long the instance did not reply, was suspect, and was dead, for the bar above the steps.
 *
 * @param {Instance} it
 * @param {Step[]} steps
 * @param {number} now
 * @returns {Phase[]}
 */
export function findPhases(it, steps, now) {
    const probe = steps.find(step => step.kind === 'NO_REPLY');
    const suspected = steps.find(step => step.kind === 'SUSPECTED');
    const died = steps.findLast(step => step.kind === 'DECLARED_DEAD');
    if (!suspected || !isSilent(it)) {
        return [];
    }
    const phases = [{ name: 'suspect', color: 'caution', millis: (died?.at ?? now) - suspected.at }];
    if (probe && probe.at <= suspected.at) {
        phases.unshift({ name: 'no reply', color: 'no-reply', millis: suspected.at - probe.at + probe.millis });
    }
    if (died) {
        phases.push({ name: 'dead', color: 'danger', millis: now - died.at });
    }
    return phases;
}

/**
 * Returns lines in the order of their times, with a color for the important ones.
 *
 * @param {Step[]} steps
 * @param {View} view
 * @param {Partial<ExplanationDescriptor>} [explanation]
 * @returns {Line[]}
 */
export function describeDetection(steps, { cluster, report }, { lastReply, confirmations } = {}) {
    const suspected = steps.find(step => step.kind === 'SUSPECTED');
    const self = report.self.name;
    /** @param {string[]} list */
    const names = list => listOf(list.map(name => (name === self ? '*this node*' : `*${labelOf(cluster, name)}*`)));
    const described = mergeReports(steps, self).flatMap(step => describeStep(step, self, suspected, names));
    // A probe is recorded when it ends, but told from its start.
    const lines = foldRepeats(described.sort((a, b) => Number(a.at) - Number(b.at)));
    if (lastReply && Date.parse(lastReply) < Number(lines[0]?.at)) {
        lines.unshift({ at: Date.parse(lastReply), text: 'Last reply to this node.' });
    }
    if (steps.at(-1)?.kind === 'DECLARED_DEAD' && confirmations && cluster.others.length) {
        lines.push({ text: confirmationText(confirmations, cluster.others.length) });
    }
    return lines;
}

/**
 * Keeps the first of the lines that repeat each other during one failure, and says there how often it came.
 *
 * @param {Line[]} lines
 * @returns {Line[]}
 */
function foldRepeats(lines) {
    let recoveries = 0;
    const groups = Map.groupBy(lines, ({ color, topic, text }, i) => (color === 'well' ? `${recoveries++} ${i}` : `${recoveries} ${topic ?? text}`));
    return [...groups.values()].map(all => {
        const [first] = all;
        const span = exactDuration((all[all.length - 1].at ?? 0) - (first.at ?? 0));
        return all.length > 1 ? { ...first, text: `${first.text} This happened ${all.length} times in ${span}.` } : first;
    });
}

/**
 * @param {number} confirmations
 * @param {number} others
 */
function confirmationText(confirmations, others) {
    if (confirmations < others) {
        return `${confirmations} of ${countOf(others, 'other member')} ${form(confirmations, 'is', 'are')} known to agree.`;
    }
    return others === 1 ? 'The other member knows.' : `${capitalize(allOf(others, 'other member'))} know.`;
}

/**
 * Merges identical reports from several members into one step.
 *
 * @param {Step[]} steps
 * @param {string} self the name of this node
 */
function mergeReports(steps, self) {
    /** @type {MergedStep[]} */
    const merged = [];
    for (const step of steps) {
        const last = merged.at(-1);
        const isReport = step.kind === 'SUSPECTED' && last?.kind === 'SUSPECTED';
        if (isReport && last.evidence === step.evidence && !last.by.includes(self)) {
            last.by = [...last.by, ...step.by];
        } else {
            // This node's own probe may fail between two reports of one suspicion.
            const wasSuspect = merged.findLast(it => it.kind !== 'NO_REPLY')?.kind === 'SUSPECTED';
            merged.push({ ...step, isFirstSuspicion: !wasSuspect });
        }
    }
    return merged;
}

/**
 * @param {MergedStep} step
 * @param {string} self the name of this node
 * @param {Step | undefined} suspected
 * @param {NameList} names
 * @returns {Line[]}
 */
function describeStep(step, self, suspected, names) {
    const { at } = step;
    switch (step.kind) {
        case 'NO_REPLY':
            return describeProbe(step, names);
        case 'SUSPECTED': {
            const others = step.by.filter(name => name !== self);
            return [
                step.isFirstSuspicion && { at, color: 'caution', isVerdict: true, text: '*Suspect.* Callers prefer other instances unless it refutes this.' },
                others.length > 0 && { at, text: `${names(others)} got ${WHAT_THEY_GOT[step.evidence ?? 'NO_REPLY']}.` },
            ].filter(line => line !== false);
        }
        case 'DECLARED_DEAD': {
            const reason =
                step.evidence === 'CONNECTION_REFUSED'
                    ? 'because its process has ended'
                    : suspected ? `after ${exactDuration(at - suspected.at)} without a reply` : 'because it did not reply';
            return [{ at, color: 'danger', isVerdict: true, text: `*Declared dead* by ${names(step.by)}, ${reason}.` }];
        }
        case 'REPLY': {
            const path = { UDP: 'by UDP', TCP: 'by TCP', HELPER: 'through another member' }[step.path ?? 'UDP'];
            return [{ at, color: 'well', text: `*Replied* to this node ${path}.` }];
        }
        case 'REFUTED':
            return [{ at, color: 'well', text: '*Alive.* It refuted the report of its failure.' }];
        default:
            return [{ at, text: `${capitalize(step.text)}.` }];
    }
}

/**
 * @param {Step} step
 * @param {NameList} names
 */
function describeProbe({ at, millis, attempts = 0, helpers = [], tcp }, names) {
    // A refused connection can end a probe before its first regular attempt.
    const times = attempts > 1 ? `${attempts} times` : 'once';
    const connection = tcp && {
        REFUSED: 'Its machine refused a TCP connection.',
        ACCEPTED: 'It accepted a TCP connection but did not reply.',
        NO_ANSWER: 'A TCP connection was neither accepted nor refused.',
    }[tcp];
    return [
        { at: at - millis, topic: 'probe', text: `*This node* probed it ${times} within ${millis} ms. No reply.` },
        helpers.length > 0 && { at, topic: 'helpers', text: `${names(helpers)} probed it for this node. No reply.` },
        connection !== undefined && { at, text: connection },
    ].filter(line => line !== false);
}
