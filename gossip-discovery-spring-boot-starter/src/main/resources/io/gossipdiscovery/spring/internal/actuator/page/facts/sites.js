/** Builds the descriptions of other sites, their imported services and the calls that go there. */

import { capitalize, countOf, duration, exactDuration, listOf, SECOND } from './text.js';

/** @import { FailoverDescriptor, ImportDescriptor, SiteDescriptor } from '../endpoint.js' */
/** @import { Cluster } from '../types.js' */

/** @type {Record<SiteDescriptor['state'], { label: string, shape: string, works?: boolean }>} */
export const SITE_STATES = {
    LINKED: { label: 'linked', shape: 'up', works: true },
    EXPORT_ONLY: { label: 'export only', shape: 'elsewhere', works: true },
    CONNECTING: { label: 'connecting', shape: 'starting' },
    DISCONNECTED: { label: 'disconnected', shape: 'suspect' },
};

/**
 * For each routing reason, the text that explains why imported instances get no calls.
 *
 * @type {Record<string, string>}
 */
const REASONS = {
    STANDBY: 'on standby',
    SITE_DISCONNECTED: 'kept as a last resort, because the site is disconnected',
    SITE_DRAINED: 'kept as a last resort, because the site is drained',
    UNREACHABLE: 'not called, because a check could not connect',
    REFUSING_CONNECTIONS: 'not called, because it refuses connections',
    EJECTED: 'ejected by this application',
    FAILING: 'not called, because most calls have failed',
    FILTERED: 'excluded by an InstanceFilter',
    DRAINING: 'draining',
    STARTING: 'starting',
    DOWN: 'down',
    OUT_OF_SERVICE: 'out of service',
    NO_PORT: 'without a port',
};

/**
 * Returns the icon and the label for a service that is failing over to another site.
 *
 * @param {FailoverDescriptor} failover
 */
export function failoverState({ text, lastResort }) {
    return { shape: lastResort ? 'absent' : 'elsewhere', text: capitalize(text) + (lastResort ? ' as a last resort' : '') };
}

/**
 * Returns a text such as "Linked for 5 min, round trip 80 ms."
 *
 * @param {SiteDescriptor} site
 * @param {number} now
 */
export function siteStateText({ state, since, roundTripMillis: millis }, now) {
    const time = since ? ` for ${duration(now - Date.parse(since))}` : '';
    const trip = millis ? `, round trip ${millis < SECOND ? `${millis} ms` : exactDuration(millis)}` : '';
    return `${capitalize(SITE_STATES[state].label)}${time}${trip}.`;
}

/**
 * Returns what a weight below 100 means, or an empty string.
 *
 * @param {string} subject the name of the site
 * @param {number} weight
 */
export function drainText(subject, weight) {
    const effect = weight ? `takes ${weight} % of its usual failover calls` : 'is only a last resort';
    return weight < 100 ? `${subject} is drained, and ${effect}.` : '';
}

/**
 * Returns a text such as "Link nodes: edge-1 and edge-2 (does not reply)."
 *
 * @param {SiteDescriptor} site
 */
export function linksText(site) {
    const names = site.links.map(({ name, state }) =>
        state === site.state ? name : `${name} (${state ? SITE_STATES[state].label : 'does not reply'})`,
    );
    return `Link ${names.length === 1 ? 'node' : 'nodes'}: ${listOf(names)}.`;
}

/**
 * Returns what is wrong with a site. The problems keep their case, because they begin with a name.
 *
 * @param {SiteDescriptor} site
 */
export function warningsOf({ problems, workingLinks }) {
    return [...problems.map(it => `${it}.`), ...(workingLinks === 1 ? ['Only one link node works. Run two.'] : [])];
}

/**
 * Returns a text such as "6 instances for failover: 4 in use, 2 on standby."
 *
 * @param {ImportDescriptor} imports
 * @param {SiteDescriptor} site
 */
export function importText({ failover, ingress, instances, leftOut }, site) {
    const called = Object.values(leftOut).reduce((rest, count) => rest - count, instances);
    const how = site.state === 'LINKED' ? '' : ' as a last resort';
    /** @param {number} count */
    const number = count => (count === instances && count > 1 ? 'all' : count.toLocaleString('en'));
    const parts = [
        ...(called && (failover || how || called < instances) ? [`${number(called)} in use${how}`] : []),
        ...Object.entries(leftOut).map(([reason, count]) => `${number(count)} ${REASONS[reason] ?? 'not called'}`),
    ];
    const more = ingress && instances >= 16 ? ' or more' : ''; // an ingress rounds large numbers down
    const what = `${countOf(instances, 'instance')}${more}${ingress ? ' behind an ingress' : ''}${failover ? ' for failover' : ''}`;
    return parts.length ? `${what}: ${parts.join(', ')}.` : `${what}.`;
}

/**
 * Returns the sites with only those imports whose names have all words of the query.
 *
 * @param {Cluster} cluster
 * @param {string} query
 * @returns {SiteDescriptor[]}
 */
export function searchSites({ sites, services }, query) {
    const words = query.toLowerCase().split(/\s+/).filter(Boolean);
    const exact = new Set(services.map(name => name.toLowerCase()));
    /** @param {ImportDescriptor} it */
    const matches = ({ name }) =>
        words.every(word => (exact.has(word) ? name.toLowerCase().startsWith(`${word}--`) : name.toLowerCase().includes(word)));
    return sites
        .map(site => ({ ...site, imports: site.imports.filter(matches) }))
        .filter(site => site.imports.length || words.every(word => word === site.name));
}
