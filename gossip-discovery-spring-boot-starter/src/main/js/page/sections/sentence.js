/* The top of the page: the problems of the node's diagnosis, or else what is going on. */

import { absentState, endText } from '../facts/absent.js';
import { measuredText } from '../facts/call-graph.js';
import { byService, callable, labelOf } from '../facts/cluster.js';
import { eventText } from '../facts/events.js';
import { search, similarService, wordsOf } from '../facts/search.js';
import { STATES, stateText } from '../facts/states.js';
import { allOf, capitalize, clock, clockWithSeconds, countOf, duration, form, listOf, SECOND } from '../facts/text.js';
import { html } from '../lib/draw.js';
import { headlineOf } from './problems.js';

/** @import { Cluster, Report, Sentence, View } from '../types.js' */

/** @param {Sentence} sentence its effect is not announced, because the counts in it change all the time */
export function drawSentence({ fact, effect, isAlarm, isWarning }) {
    return html`
        <h1 class=${isAlarm ? 'alarm' : isWarning ? 'amber' : ''}>
            <span class="fact" aria-live="polite">${fact}</span> <span class="soft">${effect}</span>
        </h1>`;
}

/**
 * Returns the first sentence that applies: what happened as `fact`, what it means as `effect`.
 *
 * @param {View} view
 * @returns {Sentence}
 */
export function findSentence(view) {
    // A service may lack a fallback on purpose, which must not occupy the headline for ever.
    const problems = view.problems.filter(it => it.kind !== 'FALLBACK_UNREACHABLE');
    // A search answers its own question, unless the problem is urgent or there is nothing else to say.
    const isTold = problems.length > 0 && (!view.query || problems.some(it => it.severity === 'CRITICAL') || !view.instances.length);
    return (
        noConnection(view) ??
        (isTold ? headlineOf(problems, view.cluster) : undefined) ??
        (view.query ? searchResult(view) : undefined) ??
        rolloutProgress(view) ??
        allWell(view)
    );
}

/** @param {View} view */
function noConnection(view) {
    const fact = `No ${view.failure && 'usable '}reply from this node since ${clockWithSeconds(view.now)}.`;
    return view.isStale ? { fact, effect: ageText(view), isAlarm: true } : undefined;
}

/**
 * Says how old a stale page is, and why if that is known.
 *
 * @param {View} view
 */
export function ageText({ age, failure }) {
    const step = age < 10 * SECOND ? SECOND : 10 * SECOND; // screen readers should not read a new age each second
    return `${failure && `${failure} `}This page is ${duration(age - (age % step))} old.`;
}

/** @param {View} view */
function rolloutProgress({ rollouts, report, cluster }) {
    const running = rollouts.filter(rollout => !rollout.ended);
    if (!running.length) {
        return undefined;
    }
    const [{ service, to, done, total }] = running;
    return {
        fact:
            running.length === 1
                ? `${service} rollout to ${to}: ${done} of ${total} done.`
                : `${running.length} rollouts: ${listOf(running.map(it => it.service))}.`,
        effect: checkedText(cluster, report),
    };
}

/** @param {View} view */
function allWell({ cluster, report }) {
    const services = byService(cluster.instances.filter(it => it.state !== 'DEAD'));
    if (!cluster.others.length || !services.length) {
        return {
            fact: `${labelOf(cluster, cluster.self.name)} is here.`,
            effect: cluster.others.length ? 'No member has a service yet.' : 'No other member found yet; this node keeps looking.',
        };
    }
    const up = services.filter(([, all]) => all.some(it => STATES[it.state].isUp)).length;
    return {
        fact: services.length === 1 ? `${services[0][0]} is ${up ? 'up' : 'not up'}.` : upText(up, services.length, 'service'),
        effect: services.every(([, all]) => callable(all).length)
            ? checkedText(cluster, report)
            : 'This application calls no instance of some services.',
    };
}

/**
 * Says what has been checked: the requests if they are counted, and otherwise only the states of the instances.
 *
 * @param {Cluster} cluster
 * @param {Report} report
 */
function checkedText(cluster, { callGraph }) {
    const all = cluster.instances.filter(it => it.service && it.state !== 'DEAD');
    const up = all.filter(it => STATES[it.state].isUp).length;
    return measuredText(callGraph, cluster) || (all.length > 1 ? upText(up, all.length, 'instance') : '');
}

/**
 * Returns "Both services are up." or "1 of 3 instances in zone b is up."
 *
 * @param {number} up
 * @param {number} all
 * @param {string} noun
 * @param {string} [where]
 */
function upText(up, all, noun, where = '') {
    const count = up === all ? capitalize(allOf(all, noun)) : `${up.toLocaleString('en')} of ${countOf(all, noun)}`;
    return `${count}${where} ${form(up, 'is', 'are')} up.`;
}

/** @param {View} view */
function searchResult(view) {
    const { instances, absent, query, now } = view;
    if (!instances.length) {
        return absent.length ? { fact: `${absent[0].name}: ${absentState(absent[0]).text}.` } : nothingFound(view);
    }
    const [first] = instances;
    if (instances.length === 1) {
        const hasBeen = first.since || first.state === 'UP' ? 'has been' : 'is';
        return {
            fact:
                first.state === 'DEAD'
                    ? `${first.label} died at ${clock(first.since ?? now)}.`
                    : `${first.label} ${hasBeen} ${stateText(first, now)}.`,
        };
    }
    const up = instances.filter(it => STATES[it.state].isUp).length;
    const zone = query.match(/\bzone:(\S+)/)?.[1];
    return { fact: upText(up, instances.length, 'instance', zone ? ` in zone ${zone}` : '') };
}

/** @param {View} view */
function nothingFound({ cluster, query, former, events }) {
    const ended = former.at(-1)?.ended;
    if (ended) {
        const name = html`<button class="link" data-show=${ended.name}>${ended.name}</button>`;
        return { fact: 'No running instance matches.', effect: html`${name} ${endText(ended)}.` };
    }
    const last = events.at(-1);
    if (last) {
        return { fact: 'No running instance matches.', effect: `At ${clock(last.at)}, ${last.member} ${eventText([last], cluster)}.` };
    }
    const names = cluster.services.map(name => name.toLowerCase());
    const word = wordsOf(query).find(it => !it.includes(':') && !names.includes(it) && !search(cluster.instances, it, []).length);
    const similar = word && similarService(cluster.services, word);
    return {
        fact: 'No instance matches.',
        effect: similar && html`Did you mean <button class="link" data-query=${similar}>${similar}</button>?`,
    };
}
