/* The top of the page: the most important fact with its effect on calls. */

import { isSameName } from '../facts/call-graph.js';
import { byService, callable, countMissing, labelOf } from '../facts/cluster.js';
import { similarService } from '../facts/search.js';
import { RECENT_DEATH, STATES, stateText } from '../facts/states.js';
import { clock, clockWithSeconds, countOf, duration, listOf, SECOND } from '../facts/text.js';
import { html } from '../lib/draw.js';
import { outlierSentence } from './called-less.js';
import { failingInstancesSentence, outageSentence } from './failing-calls.js';
import { problemSentence } from './problems.js';
import { failoverSentence, foundSitesSentence } from './sites.js';

/** @import { Cluster, Instance, Row, Sentence, View } from '../types.js' */

/** How long an instance must be unresponsive, or a member's view must differ, before the headline mentions it. */
const LONG_NO_REPLY = 10 * SECOND;
const LONG_DISAGREEMENT = 30 * SECOND;

/** If calls keep failing, they are in the node's list of problems after this time. */
const UNTIL_LISTED = 30 * SECOND;

/** The maximum number of services that the headline names. If there are more, it shows only their count. */
const MAX_NAMES = 3;

/** @param {View} view */
export function drawSentence(view) {
    const { fact, effect, isAlarm } = findSentence(view);
    return html`
        <h1 aria-live="polite" class=${isAlarm ? 'alarm' : ''}>
            <span class="fact">${fact}</span> <span class="soft">${effect}</span>
        </h1>`;
}

/**
 * Returns the first sentence that applies: what happened as `fact`, what it means as `effect`.
 *
 * @param {View} view
 * @returns {Sentence}
 */
function findSentence(view) {
    return (
        alarm(noConnection(view)) ??
        (view.query ? searchResult(view) : undefined) ??
        alarm(cutOff(view)) ??
        findTrouble(view) ??
        view.outages.map(it => outageSentence(it, false)).at(0) ??
        disagreement(view) ??
        problemSentence(view.problems[0]) ??
        rolloutProgress(view) ??
        unavailableServices(view) ??
        unknownServices(view) ??
        allWell(view)
    );
}

/** @param {View} view */
function noConnection({ failedSince, failure, now }) {
    if (failedSince === undefined || now - failedSince < 3 * SECOND) {
        return undefined;
    }
    const age = now - failedSince;
    const step = age < 10 * SECOND ? SECOND : 10 * SECOND; // screen readers should not read a new age each second
    return {
        fact: `No reply from this node since ${clockWithSeconds(failedSince)}.`,
        effect: `${failure && `${failure} `}This page is ${duration(age - (age % step))} old.`,
    };
}

/** @param {View} view */
function cutOff(view) {
    const { failure, isolatedSince, unreached, address } = view.report.self;
    if (failure) {
        return { fact: `${failure}.`, effect: 'It shows what it knew before.' };
    }
    if (isolatedSince) {
        const failed = unavailableServices(view);
        return {
            fact: `This node has had no reply from any member since ${clock(Date.parse(isolatedSince))}.`,
            effect: html`It shows what it knew then.${failed && html` ${failed.fact}`}`,
        };
    }
    return unreached
        ? {
              fact: `Other members cannot reach this node at ${address}.`,
              effect: 'They will consider it dead. Check its firewall and its advertised address.',
          }
        : undefined;
}

/**
 * @param {View} view
 * @returns {Sentence | undefined}
 */
function findTrouble(view) {
    const { cluster, instances, now } = view;
    const dead = instances.filter(it => STATES[it.state].isDownOrDead && it.since && now - it.since < RECENT_DEATH);
    const notReplying = instances.filter(
        it => STATES[it.state].isNotReplying && it.since && now - it.since >= LONG_NO_REPLY,
    );
    const outliers = instances.filter(it => it.state === 'OUTLIER' );
    const isLatest = outliers.some(it => [...dead, ...notReplying].every(failed => (failed.since ?? 0) < (it.since ?? 0)));
    const oldNews = new Set(view.absent.map(it => it.name).filter(name => isOldNews(view, name)));
    const present = instances.filter(it => !cluster.failovers.has(it.service) && !oldNews.has(it.service));
    // A bridge may run without tokens for months, so that warning must not hide recent events.
    const problem = problemSentence(view.problems.find(it => it.kind !== 'BRIDGE_OPEN'));
    return (
        failingCalls(view) ??
        (problem && (failoverSentence(view) ?? problem)) ??
        alarm(unavailableServices(view, name => !oldNews.has(name)) ?? lostHalf(present, now)) ??
        failoverSentence(view) ??
        startingServices(view) ??
        outlierSentence(cluster, isLatest ? outliers : []) ??
        failingInstancesSentence(view) ??
        failedInstances(cluster, dead, ['died at', 'are dead or down, the last at'], Math.max) ??
        failedInstances(cluster, notReplying, ['has not replied since', 'have not replied since'], Math.min)
    );
}

/**
 * Returns the sentence for the likely cause of the failing calls in the cluster, or else for the worst problem that
 * affects the calls of this application. If a called service has no instance, the page says so at once, and can add since
 * when, which names are similar, or where calls go instead.
 *
 * @param {View} view
 * @returns {Sentence | undefined}
 */
function failingCalls(view) {
    // Calls to a name that has never had an instance must not hide what has gone wrong since.
    const outage = view.outages.find(it => it.indirectCallers.length || isKnown(view.cluster, it.service));
    const worst = view.problems.find(it => it.affectsCalls);
    const subject = outage?.service ?? worst?.subject;
    /** @param {string} name */
    const isAbout = name =>
        subject
            ? isSameName(name, subject)
            : view.absent.some(it => it.name === name && view.now - (it.failingSince ?? 0) < UNTIL_LISTED);
    const absence = alarm(unavailableServices(view, isAbout) ?? unknownServices(view, isAbout));
    if (!outage) {
        return absence ?? problemSentence(worst);
    }
    const isOwn = view.problems.some(it => it.kind === 'CALLS_FAIL' && isAbout(it.subject));
    return absence ? { ...absence, effect: html`${absence.effect} ${outage.detail}` } : outageSentence(outage, isOwn);
}

/**
 * @param {Cluster} cluster
 * @param {string} service
 */
function isKnown({ services, sites }, service) {
    return [...services, ...sites.flatMap(site => site.imports.map(it => it.name))].some(name => isSameName(name, service));
}

/**
 * Returns whether a service was stopped on purpose, or has had no instance for a long time.
 *
 * @param {View} view
 * @param {string} service
 */
function isOldNews(view, service) {
    const since = view.absent.find(it => it.name === service)?.since ?? view.now;
    return wasStopped(view, service) || view.now - since >= RECENT_DEATH;
}

/**
 * Returns whether the last instance of a service was stopped on purpose.
 *
 * @param {View} view
 * @param {string} service
 */
function wasStopped({ absent }, service) {
    return absent.find(it => it.name === service)?.ended[0]?.cause === 'LEFT';
}

/** @param {Sentence | undefined} sentence */
function alarm(sentence) {
    return sentence && { ...sentence, isAlarm: true };
}

/**
 * Returns the services that the page shows, and of which this application can call no instance.
 *
 * @param {View} view
 * @returns {Row[]}
 */
function withoutCalls({ cluster, instances, absent }) {
    const all = new Map(byService(cluster.instances.filter(it => it.port && it.reason !== 'FILTERED')));
    const states = new Map(cluster.absent.map(it => [it.name, it.state]));
    const shown = new Set([...instances.map(it => it.service), ...absent.map(it => it.name)]);
    return cluster.services
        .filter(name => !cluster.failovers.has(name))
        .filter(name => shown.has(name) && (states.has(name) ? states.get(name) === 'NO_INSTANCE' : all.has(name)))
        .map(name => /** @type {Row} */ ([name, all.get(name) ?? []]))
        .filter(([, list]) => !callable(list).length);
}

/** @param {Row} row */
function isStarting([, all]) {
    return all.some(it => it.state === 'STARTING') && all.every(it => STATES[it.state].isPlanned);
}

/**
 * Returns the headline for services that have no callable instance, ignoring those that are just starting.
 *
 * @param {View} view
 * @param {(service: string) => boolean} counts
 */
function unavailableServices(view, counts = () => true) {
    const failed = withoutCalls(view).filter(row => !isStarting(row) && counts(row[0]));
    const unknown = view.absent.filter(it => it.state === 'UNKNOWN').map(it => it.name);
    const more = unknown.length > 0 && html` So do calls to ${drawNames(unknown, 'unknown names')}.`;
    if (failed.length > 1) {
        return {
            fact: html`${drawNames(failed.map(([name]) => name))} have no healthy instance.`,
            effect: html`Calls to them fail.${more}`,
        };
    }
    return failed
        .map(([service, all]) => {
            const absent = view.absent.find(it => it.name === service);
            const since = Math.max(absent?.since ?? 0, ...all.map(it => it.since ?? 0));
            const time = since ? ` since ${clock(since)}` : '';
            return {
                fact: html`${drawNames([service])} has had no ${all.length ? 'healthy ' : ''}instance${time}.`,
                effect: html`${wasStopped(view, service) && 'The last one was stopped. '}Calls to it fail.${more}`,
            };
        })
        .at(0);
}

/**
 * Returns the headline for services that this application calls, but that have had no instance in the last hour.
 *
 * @param {View} view
 * @param {(service: string) => boolean} counts
 */
function unknownServices({ absent }, counts = () => true) {
    const unknown = absent.filter(it => it.state === 'UNKNOWN' && counts(it.name));
    if (!unknown.length) {
        return undefined;
    }
    const names = drawNames(unknown.map(it => it.name));
    const [similar] = unknown[0].similar;
    return unknown.length > 1
        ? { fact: html`This application calls ${names}, which have no instance.`, effect: 'These calls fail.' }
        : {
              fact: html`This application calls ${names}, which has no instance.`,
              effect: html`These calls fail.${similar && html` Did you mean ${drawNames([similar])}?`}`,
          };
}

/** @param {View} view */
function startingServices(view) {
    const names = withoutCalls(view).filter(isStarting).map(([name]) => name);
    if (!names.length) {
        return undefined;
    }
    return {
        fact: html`${drawNames(names)} ${names.length === 1 ? 'is' : 'are'} starting.`,
        effect: 'Calls fail until an instance is ready.',
    };
}

/**
 * Draws "a, b and c", where a click on a name shows that service. Of more than three, it draws the number.
 *
 * @param {string[]} names
 */
function drawNames(names, plural = 'services') {
    if (names.length > MAX_NAMES) {
        return `${names.length} ${plural}`;
    }
    return names.map((name, i) => html`
        ${i > 0 && (i === names.length - 1 ? ' and ' : ', ')}<button class="link" data-query=${name}>${name}</button>`);
}

/**
 * Returns the headline for a service or zone in which half of the instances, and at least two, are dead or down.
 *
 * @param {Instance[]} instances
 * @param {number} now
 */
function lostHalf(instances, now) {
    const zones = [...Map.groupBy(instances.filter(it => it.zone), it => `Zone ${it.zone}`)];
    const [name, all] =
        [...byService(instances), ...zones].find(([, all]) => countMissing(all) >= Math.max(2, all.length / 2)) ?? [];
    if (!all) {
        return undefined;
    }
    const since = Math.min(...all.filter(it => STATES[it.state].isDownOrDead).map(it => it.since ?? now));
    return {
        fact: `${name} has lost ${countMissing(all)} of ${all.length} instances since ${clock(since)}.`,
        effect: `Calls go to the other ${callable(all).length}.`,
    };
}

/**
 * @param {Cluster} cluster
 * @param {Instance[]} failed
 * @param {[string, string]} verbs what happened, for one instance and for several
 * @param {(...times: number[]) => number} pickTime
 */
function failedInstances(cluster, failed, [verb, verbOfSeveral], pickTime) {
    if (!failed.length) {
        return undefined;
    }
    const time = clock(pickTime(...failed.flatMap(it => it.since ?? [])));
    const [first] = failed;
    const name = html`<button class="link" data-show=${first.name}>${first.label}</button>`;
    return {
        fact:
            failed.length === 1
                ? html`${name} ${first.state === 'DOWN' ? 'has been unhealthy since' : verb} ${time}.`
                : `${failed.length} instances ${verbOfSeveral} ${time}.`,
        effect: whereCallsGo(cluster, failed),
    };
}

/**
 * @param {Cluster} cluster
 * @param {Instance[]} failed
 */
function whereCallsGo({ instances, absent }, failed) {
    const [{ service }] = failed;
    if (failed.some(it => it.service !== service)) {
        return 'Calls go to the other instances of these services.';
    }
    const count = callable(instances.filter(it => it.service === service)).length;
    if (absent.some(it => it.name === service && it.state === 'FALLBACK')) {
        return 'Calls go to the fallback address.';
    }
    if (!count) {
        return absent.some(it => it.name === service && it.state === 'OTHER_REGISTRY')
            ? 'Calls go to the instances of another registry.'
            : 'This application calls no instance of that service.';
    }
    return `Calls go to the other ${count === 1 ? 'instance' : `${count} instances`} of ${service}.`;
}

/** @param {View} view */
function disagreement({ cluster, now }) {
    const others = cluster.others.filter(
        member => member.agrees === false && now - (member.disagreesSince ?? now) >= LONG_DISAGREEMENT,
    );
    if (!others.length) {
        return undefined;
    }
    const [{ name, disagreesSince = now }] = others;
    return {
        fact:
            others.length === 1
                ? `${name} disagrees since ${clock(disagreesSince)}.`
                : `${others.length} members disagree with this node.`,
        effect: `The other ${countOf(cluster.live.length - others.length, 'member')} agree.`,
    };
}

/** @param {View} view */
function rolloutProgress({ rollouts, instances }) {
    const running = rollouts.filter(rollout => !rollout.ended);
    if (!running.length) {
        return undefined;
    }
    const [{ service, to, done, total }] = running;
    const missing = countMissing(instances);
    return {
        fact:
            running.length === 1
                ? `${service} rollout to ${to}: ${done} of ${total} done.`
                : `${running.length} rollouts: ${listOf(running.map(it => it.service))}.`,
        effect: missing ? `${countOf(missing, 'instance')} missing.` : 'No instance is missing.',
    };
}

/** @param {View} view */
function allWell({ cluster }) {
    const services = byService(cluster.instances.filter(it => it.state !== 'DEAD'));
    if (!cluster.others.length || !services.length) {
        return {
            fact: `${labelOf(cluster, cluster.self.name)} is here.`,
            effect: cluster.others.length ? 'No member has a service yet.' : 'No other member found yet; this node keeps looking.',
        };
    }
    const notUp = services.filter(([, all]) => all.every(it => !STATES[it.state].isUp)).map(([name]) => name);
    if (notUp.length) {
        return {
            fact: html`${drawNames(notUp)} ${notUp.length === 1 ? 'has' : 'have'} no instance that is up.`,
            effect: `${services.length - notUp.length} of ${countOf(services.length, 'service')} can be called as usual.`,
        };
    }
    return {
        fact: services.length === 1 ? `${services[0][0]} is up.` : `All ${services.length} services are up.`,
        effect: services.every(([, all]) => callable(all).length)
            ? `${countOf(callable(cluster.instances).length, 'instance')} can be called.`
            : 'This application calls no instance of some services.',
    };
}

/** @param {View} view */
function searchResult(view) {
    const { cluster, instances, absent, query, now } = view;
    const outage =
        failingCalls(view) ??
        alarm(unavailableServices(view) ?? unknownServices(view)) ??
        failoverSentence(view) ??
        problemSentence(view.problems[0]);
    if (outage) {
        return outage;
    }
    if (!instances.length) {
        const where = absent[0]?.state === 'FALLBACK' ? 'called through the fallback' : 'in another registry';
        const elsewhere = absent.length ? { fact: `${absent[0].name} is ${where}.` } : foundSitesSentence(view);
        return elsewhere ?? nothingFound(cluster, query);
    }
    const [first] = instances;
    if (instances.length === 1) {
        const hasBeen = first.since || (first.state === 'UP' && !first.registrar) ? 'has been' : 'is';
        return {
            fact:
                first.state === 'DEAD'
                    ? `${first.label} died at ${clock(first.since ?? now)}.`
                    : `${first.label} ${hasBeen} ${stateText(first, now)}.`,
            effect: '',
        };
    }
    const up = instances.filter(it => STATES[it.state].isUp).length;
    const zone = query.match(/\bzone:(\S+)/)?.[1];
    const count = up === instances.length ? `All ${up}` : `${up} of ${instances.length}`;
    return {
        fact: `${count}${zone ? ` in zone ${zone}` : ''} are up.`,
        effect: findTrouble(view)?.fact ?? '',
    };
}

/**
 * @param {Cluster} cluster
 * @param {string} query
 */
function nothingFound(cluster, query) {
    const word = query.split(/\s+/).find(it => it && !it.includes(':'));
    if (!word) {
        return { fact: 'No instance matches.', effect: '' };
    }
    const similar = similarService(cluster.services, word.toLowerCase());
    return {
        fact: `No service is called "${word}".`,
        effect: similar && html`Did you mean <button class="link" data-query=${similar}>${similar}</button>?`,
    };
}
