/* Puts the events of the event log into words. */

import { clockWithSeconds, duration, exactDuration, form, SECOND } from './text.js';

/** @import { FailureEvidence, InstanceStatus } from '../endpoint.js' */
/** @import { Cluster, ClusterEvent } from '../types.js' */

/**
 * Returns what happened, without the subject: "died. It stopped replying".
 *
 * @param {ClusterEvent[]} events at least one. They differ only in their members, times and durations
 * @param {Cluster} cluster
 */
export function eventText(events, cluster) {
    const [event] = events;
    const count = new Set(events.map(it => it.member)).size;
    const was = form(count, 'was', 'were');
    const time = lengthText(events.map(it => it.millis ?? 0));
    switch (event.kind) {
        case 'STARTED':
            return `started${aloneText(event, cluster)}`;
        case 'JOINED':
            return 'joined';
        case 'LEFT':
            return 'stopped';
        case 'RESTARTED':
            return event.version && ![event.version, undefined].includes(event.previousVersion)
                ? `restarted with version ${event.version}`
                : 'restarted';
        case 'DIED':
            return `died. ${causeOfDeath(count, event.evidence)}`;
        case 'RECOVERED': {
            const what = { CONNECTION_REFUSED: 'refused connections', FROZEN: `${was} frozen`, NO_REPLY: 'did not reply' };
            return `${what[event.evidence ?? 'NO_REPLY']} for ${time}, then replied`;
        }
        case 'RETURNED':
            return `${was} considered dead for ${time}, then replied`;
        case 'STATUS':
            return statusText(count, event.state);
        case 'EJECTED':
            return `${event.reason === 'REFUSED' ? 'refused' : 'failed'} calls from this application`;
        case 'OUTLIER':
            return `got fewer calls from this application: ${event.reason}`;
        case 'CALLS_FAILED':
            return `had the problem "${event.reason?.replace(/\.$/, '')}"`;
        case 'OUTAGE':
            return `had no instance for ${time}, from ${clockWithSeconds(event.at - (event.millis ?? 0))} to ${clockWithSeconds(event.at)}`;
        case 'PUBLISHED':
            return `published the event ${event.published}`;
        case 'DISAGREED':
            return 'started to disagree with this node';
        case 'AGREED':
            return `${form(count, 'agrees', 'agree')} with this node again, after ${time}`;
        case 'ISOLATED':
            return 'got no reply to several probes in a row';
        case 'RECONNECTED':
            return `got replies again after ${time}`;
        case 'PAUSED':
            return `did not run for ${time}. Check its garbage collection and its CPU`;
        default:
            return event.kind.toLowerCase();
    }
}

/**
 * Returns "1.5 s", or "1.5 s to 4.0 s" if the durations differ.
 *
 * @param {number[]} millis
 */
function lengthText(millis) {
    return [...new Set([Math.min(...millis), Math.max(...millis)].map(exactDuration))].join(' to ');
}

/**
 * Returns how long this node was the only member, if it was the first.
 *
 * @param {ClusterEvent} event
 * @param {Cluster} cluster
 */
function aloneText(event, { events, members, self }) {
    const next = events.find(other => other.kind === 'JOINED');
    const wasFirst = members.every(member => member.started >= self.started);
    return next && wasFirst && next.at - event.at > 30 * SECOND
        ? `. No other member for ${duration(next.at - event.at)}`
        : '';
}

/**
 * @param {number} count
 * @param {InstanceStatus | undefined} status
 */
function statusText(count, status) {
    if (status === 'UP') {
        return `${form(count, 'is', 'are')} up again`;
    }
    return status === 'DOWN'
        ? `reported that ${form(count, 'it is', 'they are')} unhealthy`
        : `${form(count, 'was', 'were')} taken out of service`;
}

/**
 * @param {number} count
 * @param {FailureEvidence} [evidence]
 */
export function causeOfDeath(count, evidence = 'NO_REPLY') {
    return {
        CONNECTION_REFUSED: form(count, 'Its process ended, its machine still responds', 'Their processes ended, their machines still respond'),
        FROZEN: `${form(count, 'It', 'They')} accepted connections but did not reply`,
        NO_REPLY: `${form(count, 'It', 'They')} stopped replying`,
    }[evidence];
}
