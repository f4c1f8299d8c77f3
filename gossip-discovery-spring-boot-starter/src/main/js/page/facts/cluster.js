/* Turns the JSON of the endpoint into what the sections of the page need. */

import { setFaults } from './call-graph.js';
import { STATES } from './states.js';
import { MINUTE, SECOND, toTime } from './text.js';

/** @import { InstanceDescriptor, MemberDescriptor, Problem, TerminationDescriptor } from '../endpoint.js' */
/** @import { Cluster, Instance, Member, Report, Row, ShownState } from '../types.js' */

/** The services of a new member may not have arrived yet. If none arrive within this time, it has none. */
const TIME_TO_ANNOUNCE = 10 * SECOND;

/** A member that stops deregisters its services first. If it is still there after this time, it goes on without them. */
const TIME_TO_LEAVE = MINUTE;

/** The name of the optional module for calls. A member that has the module has a label of this name. */
export const CALLS_MODULE = 'gossip-discovery-calls';

/**
 * Joins members and instances, and converts their times to numbers.
 *
 * @param {Report} report
 * @returns {Cluster}
 */
export function readCluster(report) {
    const members = report.members.filter(member => member.status !== 'LEFT').map(readMember);
    const byAddress = new Map(members.map(member => [member.address, member]));
    /** @type {(service: string, it: InstanceDescriptor) => Member} */
    const memberOf = (service, it) => {
        const member = byAddress.get(it.node);
        if (it.ended && member?.started !== Date.parse(it.ended.started)) {
            return formerMember(it.ended);
        }
        return member ?? noMember(service, it);
    };
    const self = /** @type {Member} */ (byAddress.get(report.self.address));
    const live = members.filter(member => member.status !== 'DEAD');
    const withoutServices = live.filter(member => !member.services.length);
    const now = Date.parse(report.time);
    const stopping = new Set(report.ended.filter(it => now - Date.parse(it.at) < TIME_TO_LEAVE).map(it => `${it.node} ${Date.parse(it.started)}`));
    const callers = withoutServices.filter(it => now - it.started > TIME_TO_ANNOUNCE && !stopping.has(`${it.address} ${it.started}`));
    const instances = [
        ...Object.entries(report.services).flatMap(([service, list]) =>
            list.map(it => readInstance(service, it, memberOf(service, it))),
        ),
        ...callers.map(callerAsInstance),
    ];
    setProblems(instances, report.diagnosis);
    setFaults(instances, report.callGraph);
    const services = Map.groupBy(instances, it => it.service);
    services.forEach(all => {
        markLatestVersion(all);
        setLabels(all);
    });
    const isMixed = [...live.filter(member => member.services.length), ...callers].some(member => !member.hasCalls);
    const partlyCounted = [
        ...instances.filter(it => it.state !== 'DEAD' && !it.member.hasCalls).map(it => it.service),
        ...(isMixed ? report.absent.map(it => it.name) : []),
    ];
    return {
        name: report.cluster,
        self,
        members,
        live,
        // Time alone can turn a member without services into a caller, so the report must be evaluated again later.
        isProvisional: callers.length < withoutServices.length,
        isMixed,
        partlyCounted: new Set(partlyCounted.map(name => name.toLowerCase())),
        others: live.filter(member => member !== self),
        instances,
        former: report.ended.map(formerInstance),
        services: Object.keys(report.services),
        absent: report.absent.map(it => ({ ...it, since: toTime(it.since), failingSince: toTime(it.failingSince) })),
        zones: [...new Set(instances.map(it => it.zone))].sort(),
        isOnOneMachine: members.every(member => /^(127\.|\[::1\])/.test(member.address)),
        events: report.events.map(event => ({ ...event, at: Date.parse(event.at) })),
    };
}

/**
 * @param {MemberDescriptor} member
 * @returns {Member}
 */
function readMember(member) {
    return {
        ...member,
        started: Date.parse(member.started),
        since: toTime(member.since),
        hasCalls: CALLS_MODULE in member.labels,
    };
}

/**
 * Gives each instance the entry of the diagnosis which says that it does not answer calls.
 *
 * @param {Instance[]} instances
 * @param {Problem[]} diagnosis
 */
function setProblems(instances, diagnosis) {
    const bySubject = new Map(silences(diagnosis).map(it => [it.subject.toLowerCase(), it]));
    for (const it of instances.filter(other => other.callable || other.state === 'EJECTED')) {
        it.problem = bySubject.get(it.service.toLowerCase()) ?? bySubject.get(it.name.toLowerCase());
        if (it.problem && STATES[it.state].isUp) {
            Object.assign(it, { state: 'NOT_ANSWERING', since: undefined });
        }
    }
}

/**
 * Returns the entries about services and instances that do not answer, without those that point at a caller.
 *
 * @param {Problem[]} [diagnosis]
 */
export function silences(diagnosis = []) {
    return diagnosis.filter(it => it.kind === 'INSTANCE_UNREACHABLE' && it.services.includes(it.service));
}

/** @param {TerminationDescriptor} ended */
function formerInstance(ended) {
    const { service, id, host, port, version, node, at } = ended;
    const facts = { id, host, port, version, node, ended, since: at, secure: false, metadata: {}, callable: false };
    return readInstance(service, { ...facts, state: 'DEAD' }, formerMember(ended));
}

/**
 * Returns the member of a dead instance that is no longer in the list, because another process has its address.
 *
 * @param {TerminationDescriptor} ended
 * @returns {Member}
 */
function formerMember({ name, node, started, at, cause, evidence }) {
    return {
        name,
        address: node,
        id: '',
        status: 'DEAD',
        started: Date.parse(started),
        since: Date.parse(at),
        labels: {},
        services: [],
        // A replaced process has certainly ended, so show it like one that refuses connections.
        evidence: cause === 'REPLACED' ? 'CONNECTION_REFUSED' : evidence,
    };
}

/**
 * Returns a placeholder member for an instance whose member is no longer in the list.
 *
 * @param {string} service
 * @param {InstanceDescriptor} it
 * @returns {Member}
 */
function noMember(service, it) {
    const name = nameOf(service, it);
    return { name, address: it.node, id: '', status: 'ALIVE', started: 0, labels: {}, services: [] };
}

/**
 * @param {string} service
 * @param {InstanceDescriptor} it
 */
function nameOf(service, { id }) {
    return id.startsWith(service) ? id : `${service}/${id}`;
}

/**
 * @param {string} service
 * @param {InstanceDescriptor} it
 * @param {Member} member
 * @returns {Instance}
 */
function readInstance(service, it, member) {
    return {
        ...it,
        state: it.state === 'SUSPECT' && member.evidence === 'FROZEN' ? 'FROZEN' : /** @type {ShownState} */ (it.state),
        service,
        member,
        name: nameOf(service, it),
        key: `${service}/${it.id}/${it.node}`, // unique in the cluster
        endpoint: addressOf(it.host, it.port),
        zone: member.labels.zone ?? it.metadata.zone ?? '',
        region: member.labels.region ?? it.metadata.region ?? '',
        started: member.started,
        since: toTime(it.since),
        faults: [],
        // This is a default that markLatestVersion corrects.
        isLatest: true,
        // This is a default that setLabels replaces.
        label: it.id,
    };
}

/**
 * A member without services only calls others. The page shows it like an instance.
 *
 * @param {Member} member
 * @returns {Instance}
 */
function callerAsInstance(member) {
    const { name, address, status, since } = member;
    const state = status === 'SUSPECT' ? 'SUSPECT' : 'UP';
    const nothingToCall = { port: 0, secure: false, version: '', metadata: {}, callable: false };
    const instance = readInstance('', { ...nothingToCall, id: name, host: hostOf(address), node: address, state }, member);
    return { ...instance, since };
}

/** @type {(host: string, port: number | string) => string} */
export const addressOf = (host, port) => `${host.includes(':') ? `[${host}]` : host}:${port}`;

/**
 * Returns the IP address without port and brackets.
 *
 * @param {string} address
 */
export function hostOf(address) {
    return address.slice(0, address.lastIndexOf(':')).replace(/[[\]]/g, '');
}

/**
 * Marks the instances that run the latest version. That is the version of the most recently started instance, which
 * also handles rollbacks.
 *
 * @param {Instance[]} instances
 */
function markLatestVersion(instances) {
    const living = instances.filter(it => it.state !== 'DEAD');
    const { version } = (living.length ? living : instances).reduce((a, b) => (b.started > a.started ? b : a));
    instances.forEach(it => (it.isLatest = it.version === version));
}

/**
 * Sets the display labels of a service's instances. A single instance with a generated id is labeled with the service
 * name.
 *
 * @param {Instance[]} instances
 */
function setLabels([first, ...others]) {
    const isGenerated = /^-[0-9a-f]{8}$/.test(first.name.slice(first.service.length));
    first.label = isGenerated && !others.length ? first.service : first.name;
    others.forEach(it => (it.label = it.name));
}

/**
 * Returns [service, its instances] for each service.
 *
 * @param {Instance[]} instances
 * @returns {Row[]}
 */
export function byService(instances) {
    return [...Map.groupBy(instances.filter(it => it.service), it => it.service)];
}

/**
 * Returns the instances that this application may call now.
 *
 * @param {Instance[]} instances
 */
export function callable(instances) {
    return instances.filter(it => it.callable);
}

/**
 * Returns the instance that a link names. A member has the name of its first instance, and may run others. Until it has
 * registered one, its events name it by its address.
 *
 * @param {Cluster} cluster
 * @param {string} name
 */
export function instanceNamed({ instances }, name) {
    return instances.find(it => it.name === name) ?? instances.find(it => [it.member.name, it.node].includes(name));
}

/**
 * Returns the display name of a member.
 *
 * @param {Cluster} cluster
 * @param {string} name
 */
export function labelOf(cluster, name) {
    return cluster.instances.find(it => it.member.name === name)?.label ?? name;
}
