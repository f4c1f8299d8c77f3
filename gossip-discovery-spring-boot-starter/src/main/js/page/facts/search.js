/* The search field: words, addresses, and facts such as zone:b, version:2.3 or state:dead. */

import { managementAddressOf } from './advice.js';
import { stateFact } from './states.js';

/** @import { Problem } from '../endpoint.js' */
/** @import { AbsentService, ClusterEvent, Instance } from '../types.js' */

/**
 * Returns the words of a query in lower case. A URL stands for its host and port.
 *
 * @param {string} query
 */
export function wordsOf(query) {
    const url = /^(?:[a-z]+:\/\/(?:[^/]*@)?|(?=[^/]+:\d+\/))([^/?#]*).*/;
    return query.toLowerCase().split(/\s+/).map(word => withLoopback(word.replace(url, '$1'))).filter(Boolean);
}

/**
 * Gives the local machine one spelling, because people type "localhost" and instances register an IP address.
 *
 * @param {string} address
 */
function withLoopback(address) {
    return address.replace(/^(host:)?(?:localhost|\[::1\])(?=(:\d*)?$)/, (_, fact = '') => `${fact}127.0.0.1`);
}

/**
 * Returns the instances, the events or the absent services that match all words of the query.
 *
 * @template T
 * @param {T[]} items
 * @param {string} query
 * @param {string[]} names of all services and instances. A word that is one of them matches only that one
 * @param {(item: T) => (string | undefined)[]} textsOf returns the service, the name, and what else a word may be part of
 * @param {(item: T, name: string) => string | undefined} [factOf] returns the value of a fact such as zone
 */
function filter(items, query, names, textsOf, factOf) {
    const exact = new Set(names.map(name => name.toLowerCase()));
    return wordsOf(query).reduce((found, word) => {
        const [, name, value] = word.match(/^([a-z][\w.-]*):(.+)$/) ?? [];
        return found.filter(item => {
            const texts = textsOf(item).map(text => text?.toLowerCase() ?? '');
            const fact = name && factOf?.(item, name)?.toLowerCase();
            if (exact.has(word)) {
                return texts.slice(0, 2).includes(word);
            }
            const spellings = (fact === undefined ? texts : [fact]).flatMap(text => [text, withLoopback(text)]);
            return spellings.some(text => (fact === undefined ? text.includes(word) : text.startsWith(value)));
        });
    }, items);
}

/** @type {(instances: Instance[], query: string, names: string[]) => Instance[]} */
export const search = (instances, query, names) =>
    filter(instances, query, names, it => [it.service, it.name, it.endpoint, it.node, it.version, managementAddressOf(it)], instanceFact);

/**
 * Finds events by their members. They are all that is left of a member without instances.
 *
 * @type {(events: ClusterEvent[], query: string, names: string[]) => ClusterEvent[]}
 */
export const searchEvents = (events, query, names) =>
    filter(events.filter(it => it.member), query, names, it => [it.service, it.member, it.address, it.version], eventFact);

/** @type {(services: AbsentService[], query: string, names: string[]) => AbsentService[]} */
export const searchAbsent = (services, query, names) => filter(services, query, names, it => [it.name]);

/** @type {(event: ClusterEvent, name: string) => string | undefined} */
const eventFact = (event, name) => (name === 'version' ? event.version : undefined);

/**
 * Returns the value of the instance attribute that a search term such as zone:b refers to, or undefined.
 *
 * @param {Instance} instance
 * @param {string} name
 * @returns {string | undefined}
 */
function instanceFact(instance, name) {
    switch (name) {
        case 'state':
            return stateFact(instance.state).split(':')[1];
        case 'zone':
        case 'region':
        case 'version':
        case 'host':
            return instance[name];
        default:
            return [instance.metadata, instance.member.labels].find(it => Object.hasOwn(it, name))?.[name];
    }
}

/**
 * Adds a fact such as state:dead to the query, or removes it if it is there.
 *
 * @param {string} query
 * @param {string} fact
 */
export function toggleFact(query, fact) {
    const [name] = fact.split(':');
    const others = query.split(/\s+/).filter(word => word && !word.startsWith(`${name}:`));
    return (query.split(/\s+/).includes(fact) ? others : [...others, fact]).join(' ');
}

/**
 * Returns the service whose name is most like a word, or undefined if none is.
 *
 * @param {string[]} services
 * @param {string} word
 */
export function similarService(services, word) {
    const [best] = services
        .map(service => ({ service, distance: service.toLowerCase().startsWith(word) ? 0 : editDistance(service.toLowerCase(), word) }))
        .sort((a, b) => a.distance - b.distance);
    return best && best.distance <= Math.max(1, word.length / 3) ? best.service : undefined;
}

/**
 * Returns how many letters must be added, removed or replaced to turn one word into the other.
 *
 * @param {string} a
 * @param {string} b
 */
function editDistance(a, b) {
    let row = [...Array(b.length + 1).keys()];
    for (let i = 1; i <= a.length; i++) {
        const next = [i];
        for (let j = 1; j <= b.length; j++) {
            next[j] = Math.min(row[j] + 1, next[j - 1] + 1, row[j - 1] + (a[i - 1] === b[j - 1] ? 0 : 1));
        }
        row = next;
    }
    return row[b.length];
}

/**
 * Returns the problems that concern one of these services or members.
 *
 * @param {Problem[]} problems
 * @param {string[]} names
 */
export function problemsOf(problems, names) {
    const wanted = new Set(names.map(name => name.toLowerCase()));
    return problems.filter(it => [it.subject, ...it.services, ...it.affected].some(name => wanted.has(name.toLowerCase())));
}
