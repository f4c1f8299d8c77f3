/* Turns the event log into the entries of the section "Last hour". An entry may stand for several events. */

import { labelOf } from './cluster.js';
import { eventText } from './events.js';
import { belongsTo, DEPLOYMENT_KINDS } from './rollouts.js';
import { problemsOf } from './search.js';
import { STATES } from './states.js';
import { duration, HOUR, MINUTE, SECOND } from './text.js';

/** @import { Problem } from '../endpoint.js' */
/** @import { AbsentService, Cluster, ClusterEvent, Entry, Instance, Rollout } from '../types.js' */

/** Events that are alike become one entry if they follow each other within this time, with no other of their service between them. */
const SAME_ENTRY = 10 * SECOND;

/** Instances that start and stop become one entry within this time, as deployments take longer. */
const SAME_DEPLOYMENT = 2 * MINUTE;

/**
 * The minimum length of a pause or an outage that is worth showing. Shorter ones are normal, especially during startup.
 */
const LONG_PAUSE = SECOND;

/**
 * Events become one entry only if these fields are equal.
 *
 * @type {(keyof ClusterEvent)[]}
 */
const SAME_FIELDS = ['kind', 'version', 'previousVersion', 'evidence', 'state', 'reason', 'published'];

/**
 * The icon for each kind of event.
 *
 * @type {Record<ClusterEvent['kind'], string>}
 */
const EVENT_SHAPES = {
    STARTED: 'up',
    JOINED: 'up',
    LEFT: 'draining',
    RESTARTED: 'starting',
    DIED: 'dead',
    RECOVERED: 'suspect',
    RETURNED: 'up',
    EJECTED: 'ejected',
    OUTLIER: 'outlier',
    CALLS_FAILED: 'failing',
    PUBLISHED: 'up',
    DISAGREED: 'differs',
    AGREED: 'up',
    ISOLATED: 'suspect',
    RECONNECTED: 'suspect',
    PAUSED: 'frozen',
    SUSPECTED: 'suspect',
    STATUS: 'up',
    OUTAGE: 'absent',
};

/**
 * Returns the entries of the last hour, latest first.
 *
 * @param {Cluster} cluster
 * @param {{ instances: Instance[], absent: AbsentService[], events: ClusterEvent[] } | undefined} found the result of a search, if any
 * @param {Rollout[]} rollouts
 * @param {Problem[]} problems
 * @param {number} now
 * @returns {Entry[]}
 */
export function listEntries(cluster, found, rollouts, problems, now) {
    const { instances, absent } = found ?? cluster;
    const services = new Set(absent.map(it => it.name));
    const running = new Set(instances.map(it => it.service));
    const names = new Set(instances.map(it => it.member.name));
    const matching = new Set(found?.events);
    const ejected = new Set(instances.filter(it => it.state === 'EJECTED').map(it => it.member.name));
    /** @param {ClusterEvent} event */
    const isAboutFound = ({ member, service = '' }) => (member ? names.has(member) : running.has(service)) || services.has(service);
    const events = cluster.events
        .filter(event => event.at > now - HOUR)
        .filter(event => !['PAUSED', 'RECOVERED', 'OUTAGE'].includes(event.kind) || (event.millis ?? 0) >= LONG_PAUSE)
        .filter(event => !found || matching.has(event) || isAboutFound(event))
        // Current ejections are already shown in the section "Not called now".
        .filter(event => event.kind !== 'EJECTED' || !ejected.has(event.member ?? ''))
        // The headline or the section "Problems" tells an outage while it lasts.
        .filter(event => event.kind !== 'CALLS_FAILED' || !problemsOf(problems, [event.service ?? '']).some(it => it.severity === 'CRITICAL'))
        .filter(event => !rollouts.some(rollout => belongsTo(event, rollout)));
    return [
        ...groupEvents(events).map(group => describeEvents(group, cluster)),
        ...groupNotReplying(instances).map(describeNoReply),
        ...rollouts.map(describeRollout),
    ].sort((a, b) => (b.until ?? b.at) - (a.until ?? a.at));
}

/** @param {ClusterEvent[]} events */
function groupEvents(events) {
    /** @type {ClusterEvent[][]} */
    const groups = [];
    for (const event of events) {
        const latest = groups.findLast(([first]) => first.service === event.service);
        if (latest && continues(latest, event)) {
            latest.push(event);
        } else {
            groups.push([event]);
        }
    }
    return groups;
}

/**
 * Whether an event belongs to an entry. An entry is about several members once each, or about one member several times.
 *
 * @param {ClusterEvent[]} group
 * @param {ClusterEvent} event
 */
function continues(group, event) {
    const last = group[group.length - 1];
    const gap = DEPLOYMENT_KINDS.includes(event.kind) ? SAME_DEPLOYMENT : SAME_ENTRY;
    const members = new Set([...group, event].map(it => it.member)).size;
    return (
        event.kind !== 'OUTAGE' &&
        SAME_FIELDS.every(name => last[name] === event[name]) &&
        event.at - last.at <= gap &&
        [1, group.length + 1].includes(members)
    );
}

/**
 * Groups the instances that do not reply now. The event log gets an event only when they reply again or die.
 *
 * @param {Instance[]} instances
 */
function groupNotReplying(instances) {
    const notReplying = instances.filter(it => STATES[it.state].isNotReplying && it.since);
    return [...Map.groupBy(notReplying, it => `${it.service} ${it.state}`).values()];
}

/** @param {Instance[]} instances */
function describeNoReply(instances) {
    const [first] = instances;
    const times = instances.flatMap(it => it.since ?? []);
    const entry = { at: Math.min(...times), until: Math.max(...times), shape: STATES[first.state].shape };
    if (instances.length === 1) {
        return { ...entry, name: first.label, text: 'stopped replying.', show: first.name };
    }
    const isOneZone = first.zone && instances.every(it => it.zone === first.zone);
    const spread = duration(Math.max(SECOND, entry.until - entry.at));
    return {
        ...entry,
        name: groupName(instances.length, first.service),
        text: `${isOneZone ? `in zone ${first.zone} ` : ''}stopped replying within ${spread} of each other.`,
        find: first.service,
    };
}

/** @param {Rollout} rollout */
function describeRollout({ service, from, to, began, ended, done, total }) {
    const progress = ended ? 'done' : `${done} of ${total} done`;
    const text = `rollout from ${from || 'no version'} to ${to || 'no version'}, ${progress}.`;
    return { at: began, until: ended, shape: 'rollout', name: service, text, find: service };
}

/**
 * @param {ClusterEvent[]} events
 * @param {Cluster} cluster
 * @returns {Entry}
 */
function describeEvents(events, cluster) {
    const [first] = events;
    const count = new Set(events.map(event => event.member)).size;
    const wasFrozen = first.kind === 'RECOVERED' && first.evidence === 'FROZEN';
    const state = wasFrozen ? 'FROZEN' : first.state;
    const entry = {
        at: first.kind === 'OUTAGE' ? first.at - (first.millis ?? 0) : first.at,
        until: events[events.length - 1].at,
        events,
        shape: state ? STATES[state].shape : EVENT_SHAPES[first.kind],
        text: `${eventText(events, cluster)}.${events.length > count ? ` This happened ${events.length} times.` : ''}`,
    };
    if (!first.member) {
        const { service } = first;
        return service ? { ...entry, name: service, find: service } : { ...entry, name: 'This node', show: cluster.self.name };
    }
    return count === 1
        ? { ...entry, name: labelOf(cluster, first.member), show: first.member }
        : { ...entry, name: groupName(count, first.service), find: first.service };
}

/**
 * @param {number} count at least two
 * @param {string | undefined} service
 */
function groupName(count, service) {
    return service ? `${count} instances of ${service}` : `${count} members`;
}
