/*
 * Draws the page for generated clusters, histories and searches: node --test page.test.js
 * A failure names its seed. FIRST_SEED and SEEDS choose other cases.
 */

import { textOf } from './without-browser.js';

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { measuredText } from '../../main/js/page/facts/call-graph.js';
import { setCalls } from '../../main/js/page/facts/calls.js';
import { readCluster } from '../../main/js/page/facts/cluster.js';
import { reasonText } from '../../main/js/page/facts/states.js';
import { clockWithSeconds, exactDuration } from '../../main/js/page/facts/text.js';
import { drawPage } from '../../main/js/page/sections/frame.js';
import { drawPanel } from '../../main/js/page/sections/panel.js';
import { findSentence } from '../../main/js/page/sections/sentence.js';
import { viewOf } from '../../main/js/page/view.js';
import { generateExplanation, generateQuery, generateReport, NOW, Random } from './generator.js';

const FIRST_SEED = Number(process.env.FIRST_SEED ?? 1);
const SEEDS = Number(process.env.SEEDS ?? 300);
const VIEWS_PER_CLUSTER = 5;

const MISTAKES = [
    /undefined|NaN|Infinity|\[object/,
    /\b[Aa]ll [012] /,
    /(?<![\d.,:-])1 (other )?(instance|member|service|request|connection|time)s\b/,
    /(?<![\d.,:-])1 of \d+ [a-z ]*\b(are|reply)\b/,
    /(is|been) (outlier|unknown status)/,
    /(?<![\d.,:-])\d+ (instances of \S+|members) (is|was|agrees|reported that it|died\. It)/,
];

/** Runs a check for each generated view. `changes` may replace what the reader has chosen. */
function forEachView(check, changes = () => ({})) {
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
        const random = new Random(seed);
        const report = generateReport(random);
        const cluster = readCluster(report);
        setCalls(cluster, report);
        for (let i = 0; i < VIEWS_PER_CLUSTER; i++) {
            const shown = random.pick(['', random.pick(report.members).name]);
            const page = {
                report,
                cluster,
                query: i ? generateQuery(random, report) : '',
                shown,
                service: shown ? '' : random.pick(['', 'unknown', ...cluster.services]),
                explanation: { isFor: shown, askedAt: 0, answer: generateExplanation(random, report) },
                hint: { key: random.pick(cluster.instances)?.key, left: 0, top: 0 },
                hasFailed: false,
                failure: '',
                showsAllEntries: true,
                ...changes(random, report),
            };
            try {
                check(viewOf(page, 0), page);
            } catch (cause) {
                throw new Error(`Seed ${seed}, search "${page.query}", panel "${page.shown || page.service}": ${cause.message}`, { cause });
            }
        }
    }
}

test('each view can be drawn, in English', () => {
    forEachView(view => {
        for (const line of textOf(drawPage(view, false)).split('\n')) {
            MISTAKES.forEach(mistake => assert.doesNotMatch(line, mistake));
        }
    });
});

test('an instance that waits or is out of service says what its check has found', () => {
    for (const state of ['STARTING', 'OUT_OF_SERVICE']) {
        const instance = { state, started: NOW, member: { failingCheck: 'Its status file is empty.' } };
        assert.match(reasonText([instance], NOW), /\. Its status file is empty\.$/);
        assert.match(reasonText([{ ...instance, member: {} }, instance], NOW), /One of them reports: Its status file/);
    }
});

test('an entry of the last hour has no version, count or time that its events lack', () => {
    forEachView(({ entries }) => {
        for (const { events, at, until, name, text } of entries.filter(it => it.events)) {
            const [first] = events;
            const members = new Set(events.map(it => it.member)).size;
            assert.equal(Number(name.match(/^(\d+) /)?.[1] ?? 1), members, name);
            assert.equal(Number(text.match(/(\d+) times/)?.[1] ?? 1) * members, events.length, text);
            assert.equal(at, first.kind === 'OUTAGE' ? first.at - first.millis : first.at);
            assert.equal(until, events.at(-1).at);

            const version = text.match(/version (\S*)\./)?.[1];
            assert.ok(version === undefined || events.every(it => it.version === version && it.previousVersion !== version), text);
            if (['RECOVERED', 'RETURNED', 'AGREED', 'PAUSED', 'RECONNECTED', 'OUTAGE'].includes(first.kind)) {
                const millis = events.map(it => it.millis);
                const lengths = [Math.min(...millis), Math.max(...millis)].map(exactDuration);
                assert.deepEqual(new Set(text.match(/[\d.]+ (ms|s|min)\b/g)), new Set(lengths), text);
            }
            if (first.kind === 'OUTAGE') {
                assert.match(text, new RegExp(`from ${clockWithSeconds(at)} to ${clockWithSeconds(until)}`));
            }
        }
    });
});

test('an entry merges only events that are alike and adjacent', () => {
    forEachView(({ entries, cluster }) => {
        const told = new Set(entries.flatMap(it => it.events ?? []));
        for (const { events } of entries.filter(it => it.events)) {
            const [first] = events;
            const ofService = cluster.events.filter(it => told.has(it) && it.service === first.service);
            assert.deepEqual(ofService.slice(ofService.indexOf(first)).slice(0, events.length), events);
            assert.equal(new Set(events.map(it => [it.kind, it.version, it.evidence, it.state, it.reason].join())).size, 1);
        }
    });
});

test('a rollout has the versions, counts and times of its service, whatever the search', () => {
    forEachView(({ rollouts, cluster }, page) => {
        const all = viewOf({ ...page, query: '' }, 0).rollouts;
        for (const rollout of rollouts) {
            const { service, from, to, began, ended, done, total } = rollout;
            const instances = cluster.instances.filter(it => it.service === service);
            const events = cluster.events.filter(it => it.service === service);
            assert.deepEqual(rollout, all.find(it => it.service === service));
            assert.ok(instances.some(it => it.version === to && it.started === began));
            assert.ok(from !== to && [...instances, ...events].some(it => [it.version, it.previousVersion].includes(from)));
            assert.ok(ended === undefined || (ended > began && events.some(it => it.at === ended)));
            assert.ok(done <= instances.filter(it => it.version === to).length && done <= total && total <= instances.length);
        }
    });
});

test('a search suggests no name that it has', () => {
    forEachView(view => {
        const suggestion = textOf(findSentence(view).effect).match(/Did you mean (.*)\?/)?.[1];
        assert.ok(!suggestion || view.query.toLowerCase().split(/\s+/).some(it => it !== suggestion.toLowerCase() && !it.includes(':')));
    });
});

test('the search for a stopped instance finds its history', () => {
    forEachView(
        ({ query, cluster, entries, rollouts, now }) => {
            const stop = cluster.events.find(it => it.member === query && it.kind === 'LEFT' && it.at > now - 3_600_000);
            assert.ok(!stop || entries.some(it => it.events?.includes(stop)) || rollouts.some(it => it.service === stop.service));
        },
        (random, { members }) => ({ query: random.pick(members).name }),
    );
});

test('a stopped instance is found by its address, and its panel keeps its facts', () => {
    const isStopped = it => it.cause === 'LEFT';
    const addressOf = it => (it ? `${it.host}:${it.port}` : '');
    forEachView(
        view => {
            const stopped = view.report.ended.find(isStopped);
            if (stopped) {
                assert.ok(view.former.some(it => it.name === stopped.name));
                const panel = textOf(drawPanel(view));
                [addressOf(stopped), stopped.version, 'stopped at'].forEach(it => assert.ok(panel.includes(it), it));
            }
        },
        (random, { ended }) => ({ query: addressOf(ended.find(isStopped)), shown: ended.find(isStopped)?.name ?? '' }),
    );
});

test('the exact name of an instance finds no other one', () => {
    forEachView(
        ({ query, instances, former }) => [...instances, ...former].forEach(it => assert.equal(it.name, query)),
        (random, { members }) => ({ query: random.pick(members).name }),
    );
});

test('an instance that does not answer is not shown as up', () => {
    forEachView(({ report, cluster }) => {
        for (const { kind, subject, service } of report.diagnosis) {
            const silent = cluster.instances.filter(it => it.service && it.service === service && [it.name, it.service].includes(subject));
            assert.ok(kind !== 'INSTANCE_UNREACHABLE' || silent.every(it => it.state !== 'UP'));
        }
    });
});

test('a panel has its verdict before its steps, and repeats no probe of one failure', () => {
    forEachView(view => {
        const [top, steps = ''] = textOf(drawPanel(view)).split(/How it was detected|What happened before/);
        for (const failure of steps.split(/Replied to this node|Alive\./)) {
            assert.ok(failure.split('This node probed it').length <= 2, failure);
            assert.ok(failure.split('It accepted a TCP connection').length <= 2, failure);
        }
        if (/ (is frozen|is suspect|stopped replying at)/.test(top) && /Declared dead by|Suspect\./.test(steps)) {
            assert.match(top, /Declared dead by|Suspect\./);
        }
    });
});

test('each view of an old answer says how old it is, and its clock stands still', () => {
    forEachView((_, page) => {
        const [earlier, later] = [40_000, 50_000].map(age => textOf(drawPage(viewOf(page, age), true)));
        assert.match(earlier, /Not live\. This page is 40 s old\./);
        assert.doesNotMatch(earlier, /Live, | is up\.|can be called/);
        assert.equal(later, earlier.replaceAll('This page is 40 s', 'This page is 50 s'));
        assert.equal(viewOf(page, 40_000).now, NOW);
    });
});

test('the sum of the requests says what it has added up', () => {
    const served = (service, calls, errors) => ({ service, lastMinute: { calls, errors } });
    const graph = { services: [served('orders', 1181, 1), served('shop', 1182, 1), served('idle', 0, 0)] };

    assert.equal(
        measuredText(graph, { isMixed: false }),
        '2 of 2,363 requests to orders and shop failed in the last minute. A request counts at each service that it passes.',
    );
});
