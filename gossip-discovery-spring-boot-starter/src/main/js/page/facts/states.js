/** The states of an instance, with their labels, their icons and the explanations of why it gets no calls. */

import { faultsText } from './call-graph.js';
import { whyFewerCalls } from './calls.js';
import { clock, clockWithSeconds, countOf, duration, form, listOf, MINUTE, toTime } from './text.js';

/** @import { Instance, ShownState, State } from '../types.js' */

/**
 * All states, from harmless to serious. The shape is the id of a symbol in page.html. A state does not
 * say whether an instance gets calls. Its fields `callable` and `reason` do.
 *
 * @type {Record<ShownState, State>}
 */
export const STATES = {
    UP: { label: 'up', shape: 'up', isUp: true },
    STARTING: { label: 'starting', shape: 'starting', isPlanned: true },
    DRAINING: { label: 'draining', shape: 'draining', isPlanned: true },
    OUT_OF_SERVICE: { label: 'out of service', shape: 'out-of-service', isPlanned: true },
    UNKNOWN: { label: 'unknown status', complement: 'in an unknown status', shape: 'out-of-service', isPlanned: true },
    OUTLIER: { label: 'outlier', complement: 'an outlier', shape: 'outlier', isUp: true },
    AVOIDED: { label: 'avoided', shape: 'outlier', isUp: true },
    EJECTED: { label: 'ejected', shape: 'ejected' },
    NOT_ANSWERING: { label: 'not answering', shape: 'failing' },
    SUSPECT: { label: 'suspect', shape: 'suspect', isNotReplying: true },
    FROZEN: { label: 'frozen', shape: 'frozen', isNotReplying: true },
    UNREACHABLE: { label: 'unreachable', shape: 'suspect', isNotReplying: true },
    REFUSING_CONNECTIONS: { label: 'refusing connections', shape: 'suspect', isNotReplying: true },
    DOWN: { label: 'down', shape: 'down', isDownOrDead: true },
    DEAD: { label: 'dead', shape: 'dead', isDownOrDead: true },
};

/** A death counts as recent for this time. */
export const RECENT_DEATH = 15 * MINUTE;

/**
 * Returns whether the member of an instance does not reply, or is dead.
 *
 * @param {Instance} instance
 */
export function isSilent({ state }) {
    return STATES[state].isNotReplying || state === 'DEAD';
}

/**
 * Returns the search term that finds instances in a state, such as "state:out-of-service".
 *
 * @param {ShownState} state
 */
export function stateFact(state) {
    return `state:${STATES[state].label.replaceAll(' ', '-')}`;
}

/**
 * Returns the icon of an instance, which is drawn as an outline if a later version exists.
 *
 * @param {Instance} instance
 */
export function shapeOf(instance) {
    return instance.state === 'UP' && !instance.isLatest ? 'up-older' : STATES[instance.state].shape;
}

/**
 * Returns what follows "is" in a sentence about an instance, such as "up" or "an outlier".
 *
 * @param {Instance} instance
 */
export function complementOf({ state }) {
    return STATES[state].complement ?? STATES[state].label;
}

/**
 * Returns the state and its duration, such as "frozen for 9 s".
 *
 * @param {Instance} instance
 * @param {number} now
 */
export function stateText(instance, now) {
    const label = complementOf(instance);
    const since = instance.since ?? (instance.state === 'UP' ? instance.started : undefined);
    if (since === undefined) {
        return label;
    }
    return instance.state === 'DEAD' ? `dead since ${clock(since)}` : `${label} for ${duration(now - since)}`;
}

/**
 * Explains why some instances get no calls or fewer, or get them although they are not up. They have the same reason and state.
 *
 * @param {Instance[]} instances
 * @param {number} now
 */
export function reasonText(instances, now) {
    const [first] = instances;
    const isOne = instances.length === 1;
    if (first.state === 'NOT_ANSWERING') {
        return first.problem?.summary ?? '';
    }
    if (first.callable && STATES[first.state].isUp) {
        return whyFewerCalls(first) || faultsText(first);
    }
    if (first.callable) {
        const state = first.state === 'EJECTED' ? 'Has failed lately.' : stateReasonText(instances, now);
        return `${state} ${isOne ? 'Still gets' : 'Still get'} calls.`;
    }
    switch (first.reason) {
        case 'FILTERED':
            return 'Excluded by an InstanceFilter of this application.';
        case 'NO_PORT':
            return isOne ? 'Has no port.' : 'Have no port.';
        case 'FAILING':
            return 'Most calls from this application have failed. It tries again now and then.';
        case 'EJECTED':
            return ejectionText(instances);
        case 'DEAD':
            return `${deathText(instances, now)} Kept as a last resort while its port accepts connections.`;
        default:
            return stateReasonText(instances, now);
    }
}

/**
 * @param {Instance[]} instances
 * @param {number} now
 */
function stateReasonText(instances, now) {
    const [first] = instances;
    const isOne = instances.length === 1;
    const since = Math.min(...instances.map(it => it.since ?? now));
    const check = instances.find(it => it.member.failingCheck)?.member.failingCheck;
    const found = check ? ` ${isOne ? '' : 'One of them reports: '}${check}` : '';
    switch (first.state) {
        case 'STARTING':
            return `${isOne ? `Started ${duration(now - first.started)} ago, not` : 'Not'} ready yet.${found}`;
        case 'DRAINING':
            return isOne ? 'Finishing its calls before it stops.' : 'Finishing their calls before they stop.';
        case 'OUT_OF_SERVICE': {
            const time = since < now ? ` at ${clock(since)}` : '';
            return `Taken out of service${first.override ? ' by an operator' : ''}${time}.${found}`;
        }
        case 'UNKNOWN':
            return 'Reported a status that this version does not know.';
        case 'EJECTED':
            return ejectionText(instances);
        case 'SUSPECT':
            return suspicionText(instances, now);
        case 'UNREACHABLE':
        case 'REFUSING_CONNECTIONS':
            return `${suspicionText(instances, now)} A check could not connect to the port.`;
        case 'FROZEN': {
            const accepts = isOne ? 'Accepts connections but has' : 'Accept connections but have';
            return `${accepts} not replied since ${clockWithSeconds(since)}. Paused or overloaded.`;
        }
        case 'DOWN': {
            const failing = [...new Set(instances.flatMap(it => it.member.failingIndicators ?? []))].join(', ');
            const when = since < now ? `, since ${clock(since)}` : '';
            return `${isOne ? 'Reports that it is' : 'Report that they are'} unhealthy${when}.${failing && ` Failing health indicators: ${failing}.`}`;
        }
        case 'DEAD':
            return deathText(instances, now);
        default:
            return '';
    }
}

/**
 * @param {Instance[]} instances
 */
function ejectionText(instances) {
    const ejections = instances.flatMap(it => it.ejection ?? []);
    const failures = ejections.reduce((sum, it) => sum + it.failures, 0);
    const verb = ejections[0].reason === 'REFUSED' ? 'Refused' : 'Failed';
    return `${verb} ${countOf(failures, 'connection')} from this application, which keeps trying.`;
}

/**
 * @param {Instance[]} instances
 * @param {number} now
 */
function suspicionText(instances, now) {
    const [{ member }] = instances;
    const isOne = instances.length === 1;
    const replies = isOne ? `No reply to ${countOf(member.reporters ?? 1, 'member')}.` : 'No reply.';
    const refuses = isOne ? 'Refuses connections.' : 'Refuse connections.';
    const what = member.evidence === 'CONNECTION_REFUSED' ? refuses : replies;
    const deadAt = Math.min(...instances.map(it => toTime(it.member.deadAt) ?? now));
    const subject = isOne ? 'it is' : 'they are';
    return deadAt > now
        ? `${what} If it stays that way, ${subject} declared dead in ${duration(deadAt - now)}.`
        : what;
}

/**
 * @param {Instance[]} instances
 * @param {number} now
 */
function deathText(instances, now) {
    const [{ member }] = instances;
    const isOne = instances.length === 1;
    const times = listOf([...new Set(instances.map(it => clock(it.since ?? now)))].sort().slice(0, 3));
    if (member.evidence === 'CONNECTION_REFUSED') {
        const ended = isOne ? `Its process ended at ${times} and was` : `Their processes ended at ${times} and were`;
        return `Connection refused. ${ended} not restarted.`;
    }
    if (member.evidence === 'FROZEN') {
        return `Accepted connections but did not reply. Declared dead at ${times}.`;
    }
    const { reporters = 0 } = member;
    const tried = `${countOf(reporters, 'member')} ${form(reporters, 'has', 'have')} tried.`;
    return `No reply since ${times}.${isOne && reporters ? ` ${tried}` : ''}`;
}
