/** Builds the descriptions of services that have no running instance. */

import { clock, listOf } from './text.js';

/** @import { TerminationDescriptor } from '../endpoint.js' */
/** @import { AbsentService } from '../types.js' */

/**
 * Returns the icon and a short state label for a service without instances.
 *
 * @param {AbsentService} service
 */
export function absentState({ state, since }) {
    if (state === 'OTHER_REGISTRY') {
        return { shape: 'elsewhere', text: 'In another registry' };
    }
    if (state === 'FALLBACK') {
        return { shape: 'elsewhere', text: 'Through the fallback' };
    }
    if (state === 'UNKNOWN') {
        return { shape: 'unknown', text: 'No such service' };
    }
    return { shape: 'absent', text: `No instance${since ? ` since ${clock(since)}` : ''}` };
}

/**
 * Returns whether calls to a service have nowhere else to go.
 *
 * @param {AbsentService} service
 */
export function hasNoSubstitute({ state }) {
    return state !== 'OTHER_REGISTRY' && state !== 'FALLBACK';
}

/**
 * Says how and when an instance has ended, such as "stopped at 12:04".
 *
 * @param {TerminationDescriptor} ended
 */
export function endText({ cause, at }) {
    const verbs = { DEREGISTERED: 'was deregistered', LEFT: 'stopped', DIED: 'died', REPLACED: 'died', UNKNOWN: 'was found missing' };
    return `${verbs[cause]} at ${clock(Date.parse(at))}`;
}

/**
 * Explains why a service has no instance.
 *
 * @param {AbsentService} service
 */
export function absentReason({ ended: [last], similar, failingSince }) {
    const calls = failingSince ? `Calls from this application have failed since ${clock(failingSince)}.` : '';
    if (!last) {
        const hint = similar.length ? `Similar: ${listOf(similar)}.` : 'Check the name, or start the service.';
        return `No instance in the last hour. ${calls} ${hint}`;
    }
    return `Its last instance, ${last.name}, ${endText(last)}. ${calls}`.trim();
}
