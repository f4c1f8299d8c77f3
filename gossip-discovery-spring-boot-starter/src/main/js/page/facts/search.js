/* The search field: words, and facts such as zone:b, version:2.3 or state:dead. */

import { stateFact } from './states.js';

/** @import { Problem } from '../endpoint.js' */
/** @import { ClusterEvent, Instance } from '../types.js' */

/**
 * Returns the instances that match all words of the query.
 *
 * @param {Instance[]} instances
 * @param {string} query
 * @param {string[]} names of all services and instances. A word that is one of them matches only that one
 */
export function search(instances, query, names) {
    const words = query.toLowerCase().split(/\s+/).filter(Boolean);
    if (!words.length) {
        return instances;
    }
    const exact = new Set(names.map(name => name.toLowerCase()));
    return instances.filter(it => words.every(word => matches(it, word, exact)));
}

/**
 * Returns the events whose member matches all words of the query. They are all that is left of one without instances.
 *
 * @param {ClusterEvent[]} events
 * @param {string} query
 * @param {string[]} names of all services and instances. A word that is one of them matches only that one
 */
export function searchEvents(events, query, names) {
    const words = query.toLowerCase().split(/\s+/).filter(Boolean);
    const services = new Set(names.map(name => name.toLowerCase()));
    return events.filter(({ member, service = '', address, version = '' }) => {
        const text = [service, member, address, version].join(' ').toLowerCase();
        /** @param {string} word */
        const isMatch = word => {
            if (services.has(word)) {
                return service.toLowerCase() === word || member?.toLowerCase() === word;
            }
            return word.startsWith('version:') ? `version:${version.toLowerCase()}`.startsWith(word) : text.includes(word);
        };
        return member && words.every(isMatch);
    });
}

/**
 * @param {Instance} instance
 * @param {string} word
 * @param {Set<string>} exact
 */
function matches(instance, word, exact) {
    if (exact.has(word)) {
        return instance.service.toLowerCase() === word || instance.name.toLowerCase() === word;
    }
    const [, name, value] = word.match(/^([a-z][\w.-]*):(.+)$/) ?? [];
    const fact = name && factOf(instance, name);
    return fact === undefined ? searchText(instance).includes(word) : fact.toLowerCase().startsWith(value);
}

/**
 * Returns the value of the instance attribute that a search term such as zone:b refers to, or undefined.
 *
 * @param {Instance} instance
 * @param {string} name
 * @returns {string | undefined}
 */
function factOf(instance, name) {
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

/** @param {Instance} instance */
function searchText(instance) {
    instance.text ??= [instance.service, instance.name, instance.endpoint, instance.node, instance.version]
        .join(' ')
        .toLowerCase();
    return instance.text;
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
