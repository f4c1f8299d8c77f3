/* Finds the services that got another version in the last hour. */

import { byService } from './cluster.js';
import { STATES } from './states.js';
import { HOUR } from './text.js';

/** @import { Cluster, ClusterEvent, Instance, Rollout } from '../types.js' */

/**
 * The events that a deployment causes.
 *
 * @type {ClusterEvent['kind'][]}
 */
export const DEPLOYMENT_KINDS = ['JOINED', 'LEFT', 'RESTARTED'];

/**
 * Returns the rollouts that began in the last hour.
 *
 * @param {Cluster} cluster
 * @param {string[]} services each is judged by all of its instances, even if a search has found only some
 * @param {number} now
 */
export function findRollouts(cluster, services, now) {
    const wanted = new Set(services);
    return byService(cluster.instances.filter(it => wanted.has(it.service) && it.state !== 'DEAD'))
        .map(([service, all]) => findRollout(service, all, cluster.events))
        .filter(rollout => rollout !== undefined)
        .filter(rollout => rollout.began > now - HOUR);
}

/**
 * Returns the rollout of a service's latest version, or undefined if that version did not follow another one.
 *
 * @param {string} service
 * @param {Instance[]} instances
 * @param {ClusterEvent[]} events
 * @returns {Rollout | undefined}
 */
function findRollout(service, instances, events) {
    const later = instances.filter(it => it.isLatest);
    const earlier = instances.filter(it => !it.isLatest);
    const to = later[0].version;
    const otherStarts = events.filter(
        event =>
            event.service === service &&
            ['JOINED', 'RESTARTED'].includes(event.kind) &&
            ![undefined, to].includes(event.version),
    );
    const lastStartOfOthers = Math.max(...earlier.map(it => it.started), ...otherStarts.map(event => event.at));
    const began = Math.min(...later.map(it => it.started).filter(started => started > lastStartOfOthers));
    const replaced = events.filter(
        event => event.service === service && event.at > began && ![undefined, to].includes(versionBefore(event)),
    );
    if (began === Infinity || (!earlier.length && !replaced.length)) {
        return undefined;
    }
    const starts = later.filter(it => STATES[it.state].isUp).map(readyTime).sort((a, b) => a - b);
    return {
        service,
        from: earlier[0]?.version ?? versionBefore(replaced[replaced.length - 1]),
        to,
        began,
        ended: earlier.length ? undefined : replaced[replaced.length - 1].at,
        done: starts.length,
        total: instances.filter(it => STATES[it.state].isUp).length,
        starts,
    };
}

/** @param {Instance} instance */
function readyTime(instance) {
    return instance.state === 'OUTLIER' ? instance.started : (instance.since ?? instance.started);
}

/**
 * Returns the application version that stopped running with this event, if any.
 *
 * @param {ClusterEvent} event
 */
function versionBefore(event) {
    return event.kind === 'LEFT' ? event.version : event.previousVersion;
}

/**
 * Whether an event is part of a rollout. The rollout has its own entry in the last hour.
 *
 * @param {ClusterEvent} event
 * @param {Rollout} rollout
 */
export function belongsTo(event, rollout) {
    return (
        DEPLOYMENT_KINDS.includes(event.kind) &&
        event.service === rollout.service &&
        event.at >= rollout.began &&
        event.at <= (rollout.ended ?? Infinity)
    );
}
