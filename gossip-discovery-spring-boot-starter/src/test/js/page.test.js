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
import { readChart } from '../../main/js/page/sections/charts.js';
import { drawPage } from '../../main/js/page/sections/frame.js';
import { drawPanel } from '../../main/js/page/sections/panel.js';
import { findSentence } from '../../main/js/page/sections/sentence.js';
import { drawServicePanel } from '../../main/js/page/sections/service-panel.js';
import { drawTryIt } from '../../main/js/page/sections/try-it.js';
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
    /probed it 0/,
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

const instant = age => new Date(NOW - age).toISOString();

/** Returns a report of shop-1, which serves the page, and of some instances of orders on the same machine. */
function localReport(orders) {
    const report = generateReport(new Random(1));
    const names = ['shop-1', ...Array.from({ length: orders }, (_, i) => `orders-${i + 1}`)];
    const members = names.map((name, i) => (
        { name, address: `127.0.0.1:${7946 + i}`, id: name, status: 'ALIVE', started: instant(300_000), labels: {}, services: [name.split('-')[0]] }));
    const [shop, ...others] = members.map(({ name, address }, i) => (
        { id: name, host: '127.0.0.1', port: 8080 + i, version: '', metadata: { 'management.port': `${9080 + i}` }, node: address, state: 'UP', callable: true }));
    const self = { ...report.self, ...members[0] };
    return { ...report, self, members, services: { shop: [shop], orders: others }, absent: [], ended: [], events: [], diagnosis: [], callGraph: undefined };
}

/** Deregisters the newest instance of orders. Its member gets the given status. */
function deregister(report, age, status) {
    const { id, host, port, version, node } = report.services.orders.pop();
    const member = Object.assign(report.members.find(it => it.address === node), { name: node, services: [], status });
    const cause = status === 'LEFT' ? 'LEFT' : 'DEREGISTERED';
    report.ended.push({ name: id, service: 'orders', id, host, port, version, node, started: member.started, at: instant(age), cause });
    return report;
}

function viewFor(report, choices = {}) {
    return viewOf({ report, cluster: readCluster(report), query: '', shown: '', service: '', failure: '', ...choices }, 0);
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

test('the steps of a panel have their times of day, in order', () => {
    let count = 0;
    forEachView(view => {
        const steps = textOf(drawPanel(view)).split(/How it was detected|What happened before/)[1] ?? '';
        const times = steps.match(/^\d\d:\d\d:\d\d\.\d$/gm) ?? [];
        assert.ok(!steps || times.length > 0, steps);
        assert.deepEqual(times, times.toSorted());
        count += times.length;
    });
    assert.ok(count > 0);
});

test('a bar does not divide by the time before the first call', () => {
    for (const seconds of [3, 8, 20, 45, 59]) {
        // The last step is 10 seconds old, and 18 calls a second have been sent.
        const secondsOfSteps = [seconds - 40, Math.min(30, seconds - 10), Math.min(10, seconds)];
        const calls = [...Array(27).fill(0), ...secondsOfSteps.map(it => 18 * Math.max(0, it))];
        const chart = { start: instant(880_000), calls, errors: calls, clientErrors: calls };

        const { rates } = readChart({ chart, completeSince: chart.start, lastMinute: { calls: 18 * seconds, seconds } }, { time: instant(0) });

        assert.deepEqual(rates.map(Math.round), calls.map(it => it && 18), `after ${seconds} s`);
    }
});

test('the figure above a chart states its period', () => {
    let count = 0;
    forEachView(view => {
        const figure = textOf(drawServicePanel(view)).match(/Error rate \S.*\s+(.*)/);
        assert.equal(figure?.[1] ?? 'in the last minute', 'in the last minute');
        count += figure ? 1 : 0;
    });
    assert.ok(count > 0);
});

test('a member that has just deregistered its instance gets no tile, unless it keeps running', () => {
    const tilesAfter = age => readCluster(deregister(localReport(2), age, 'ALIVE')).instances.map(it => it.label);

    assert.deepEqual(tilesAfter(1000), ['shop-1', 'orders-1']);
    assert.deepEqual(tilesAfter(90_000), ['shop-1', 'orders-1', '127.0.0.1:7948']);
});

test('an event that names a member by its address leads to its instance', () => {
    assert.match(textOf(drawPanel(viewFor(localReport(1), { shown: '127.0.0.1:7947' }))), /orders-1 is up\./);
});

test('the panel of an instance that does not reply, but is still called, does not say that nobody is affected', () => {
    const report = localReport(2);
    report.services.orders.forEach(it => Object.assign(it, { state: 'SUSPECT' }));

    assert.match(textOf(drawPanel(viewFor(report, { shown: 'orders-1' }))), /Calls to orders may fail/);
});

test('an instance is found by its address as people type or paste it', () => {
    const report = localReport(2);
    const found = query => viewFor(report, { query }).instances.map(it => it.name);
    const addresses = ['127.0.0.1:8081', 'localhost:8081', '[::1]:8081', 'localhost:8081/orders/7', 'http://127.0.0.1:8081/', 'orders-1 host:localhost'];
    const urls = ['HTTPS://user:secret@LocalHost:8081?a=b#c', 'http://localhost:9081/actuator/gossip', 'http://localhost:7947'];

    for (const host of ['127.0.0.1', 'localhost']) {
        report.services.orders[0].host = host;
        [...addresses, ...urls].forEach(query => assert.deepEqual(found(query), ['orders-1'], query));
    }
    assert.deepEqual(found('http://orders/items'), ['orders-1', 'orders-2']);
    assert.deepEqual(found('http://localhost:8083/'), []);
    assert.equal(viewFor(deregister(report, 0, 'LEFT'), { query: 'http://localhost:8082/' }).former[0].name, 'orders-2');
});

test('"Try it" guesses no caller, and does not return when instances stop', () => {
    const advice = textOf(drawTryIt(viewFor(localReport(1))));
    assert.match(advice, /Start a second shop/);
    assert.doesNotMatch(advice, /orders/);

    assert.equal(textOf(drawTryIt(viewFor(deregister(localReport(3), 1000, 'LEFT')))), '');
});
