/* Describes who is affected by the state of an instance, and where to look. *Stars* mark bold text. */

import { addressOf, callable, hostOf } from './cluster.js';
import { isSilent } from './states.js';
import { allOf, clockWithSeconds, countOf, form, listOf } from './text.js';

/** @import { CallDescriptor, SelfDescriptor } from '../endpoint.js' */
/** @import { Cluster, Hint, Instance, Step, View } from '../types.js' */

/**
 * @param {Instance} it
 * @param {Cluster} cluster
 * @param {CallDescriptor | undefined} calls
 */
export function whoIsAffected(it, cluster, calls) {
    if (!it.service) {
        return 'It has no service, so nobody calls it.';
    }
    if (it.problem) {
        return `The calls from ${listOf(it.problem.affected)}.`;
    }
    if (it.state === 'OUTLIER') {
        return `This application prefers the other instances of ${it.service}, but still sends some calls to this one.`;
    }
    if (it.state === 'AVOIDED') {
        return `The calls from ${listOf([...new Set(it.faults.map(fault => fault.caller))])}.`;
    }
    if (it.callable && isSilent(it)) {
        return `Calls to ${it.service} may fail, because this application still lists this instance.`;
    }
    const all = cluster.instances.filter(other => other.service === it.service);
    const nearby = all.filter(other => other.zone === it.zone);
    const left = callable(nearby).length;
    const where = it.zone ? ` in zone ${it.zone}` : '';
    const texts = [
        left === nearby.length
            ? `Nobody: ${allOf(left, 'instance')} of ${it.service}${where} can be called.`
            : `${it.service} has ${left ? `${left} of ${nearby.length} instances` : 'no instance'} left${where}.`,
    ];
    if (left === 0 && callable(all).length) {
        texts.push(`Calls go to ${callable(all).length} in other zones.`);
    }
    if (calls) {
        const when = `${form(calls.failed, 'at', 'the last at')} ${clockWithSeconds(Date.parse(calls.last))}`;
        texts.push(`${countOf(calls.failed, 'connection')} from this application failed, ${when}.`);
    }
    return texts.join(' ');
}

/**
 * Returns troubleshooting hints for an instance. Those with `isCause` name a place to look at, and the others say what is
 * known to work.
 *
 * @param {Instance} it
 * @param {View} view
 * @param {Step[]} steps
 * @returns {Hint[]}
 */
export function whereToLook(it, { cluster, report }, steps) {
    const evidence = isSilent(it) ? [lookAtZone(it, cluster), lookAtThisNode(report.self, steps)] : [];
    return [{ isCause: true, text: placeToLook(it, cluster) }, ...evidence].filter(hint => hint !== undefined);
}

/**
 * @param {Instance} it
 * @param {Cluster} cluster
 */
function placeToLook(it, cluster) {
    /** @param {string} name */
    const endpoint = name => endpointOf(it, name) ?? `its endpoint ${name}`;
    switch (it.state) {
        case 'STARTING':
            return `*The log of ${it.label}*, if it does not get ready.`;
        case 'DRAINING':
            return 'It stops as planned.';
        case 'OUT_OF_SERVICE':
            return `Somebody set this status. Cancel it with ${endpoint('serviceregistry')}.`;
        case 'OUTLIER':
        case 'AVOIDED':
            return `*The log of ${it.label}*, and its health: ${endpoint('health')}.`;
        case 'NOT_ANSWERING':
            return `*The web server at ${it.endpoint}*: its threads, its certificate and the network to it. The member itself replies.`;
        case 'EJECTED':
            return `*The web server at ${it.endpoint}*. The member itself replies.`;
        case 'DOWN':
            return `*The health of ${it.label}*: ${endpoint('health')}.`;
        case 'UNKNOWN':
            return `*The version of gossip-discovery* in ${it.label}: it is newer than this one.`;
        default:
            return placeOfNoReply(it, cluster);
    }
}

/**
 * @param {Instance} it
 * @param {Cluster} cluster
 */
function placeOfNoReply({ label, node, member }, cluster) {
    if (member.evidence === 'CONNECTION_REFUSED') {
        const isAlone = cluster.others.every(other => other.status !== 'ALIVE');
        return `*The log of ${label}* and the system log of its machine.${isAlone ? ' If it still runs, a firewall rejects this node.' : ''}`;
    }
    if (member.evidence === 'FROZEN') {
        return `*The process of ${label}*. It accepts connections but does not reply.`;
    }
    const host = hostOf(node);
    const doesHostReply = cluster.members.some(other => other.status === 'ALIVE' && hostOf(other.address) === host);
    return doesHostReply
        ? `*The process of ${label}*. Other members on ${host} reply.`
        : `*The machine ${host}* or its network. If only the process had ended, the machine would refuse connections.`;
}

/**
 * @param {Instance} it
 * @param {Cluster} cluster
 * @returns {Hint | undefined}
 */
function lookAtZone({ zone, member }, cluster) {
    const others = cluster.members.filter(other => other !== member && zone && other.labels.zone === zone);
    const replying = others.filter(other => other.status === 'ALIVE').length;
    if (!others.length) {
        return undefined;
    }
    if (replying < others.length) {
        const text = `In zone ${zone}, ${replying} of ${countOf(others.length, 'other member')} ${form(replying, 'replies', 'reply')}.`;
        return { isCause: replying < others.length / 2, text };
    }
    const reply = replying === 1 ? 'member replies' : `${replying} members reply`;
    return { text: `Zone ${zone} works: its other ${reply}.` };
}

/**
 * @param {SelfDescriptor} self
 * @param {Step[]} steps
 * @returns {Hint}
 */
function lookAtThisNode(self, steps) {
    const missingHelpers = new Set(steps.flatMap(step => step.missingHelpers ?? []));
    if (missingHelpers.size > 1) {
        const names = listOf([...missingHelpers]);
        return { isCause: true, text: `*The network of this node*: ${names} did not answer it either.` };
    }
    return self.localHealth === 0 && !self.isolatedSince
        ? { text: 'This node works: it gets replies from other members.' }
        : { isCause: true, text: '*This node* itself: it was slow or got no replies.' };
}

/**
 * Returns the address of the cluster page of another instance, if it registers one.
 *
 * @param {Instance} it
 */
export function pageOf(it) {
    return endpointOf(it, 'gossip');
}

/**
 * @param {Instance} it
 * @param {string} id of an endpoint of Actuator
 */
function endpointOf(it, id) {
    const { 'management.context-path': path = '', 'management.scheme': scheme } = it.metadata;
    const protocol = (scheme ? scheme === 'https' : it.secure) ? 'https' : 'http'; // any member can choose this metadata
    const mapped = it.metadata[id === 'health' ? 'health.path' : `management.path-mapping.${id}`] ?? id;
    return managementAddressOf(it) && `${protocol}://${managementAddressOf(it)}${path}/${mapped}`;
}

/**
 * Returns the host and port of an instance's Actuator, if it registers them.
 *
 * @param {Instance} it
 */
export function managementAddressOf({ host, metadata: { 'management.address': address = host, 'management.port': port } }) {
    return Number(port) > 0 ? addressOf(address, port) : undefined;
}
