/* Generates what the endpoint might answer after an hour in the life of a cluster, and what a reader might search for. */

/** @import * as json from '../../main/js/page/endpoint.js' */
/** @import { Report } from '../../main/js/page/types.js' */

/**
 * @typedef {object} Process
 * @property {string} service empty if it only calls others
 * @property {string} name
 * @property {string} host
 * @property {string} version
 * @property {string} zone
 * @property {number} started
 * @property {number} since
 * @property {json.InstanceState | 'LEFT'} state
 * @property {json.FailureEvidence} [evidence]
 */

export const NOW = Date.parse('2030-01-01T12:00:00Z');

const SERVICES = ['orders', 'shop', 'Stock', 'orders-api', ''];
const VERSIONS = ['0.1.0', '2.0', '2.0.1', ''];

/** @type {json.FailureEvidence[]} */
const EVIDENCE = ['NO_REPLY', 'FROZEN', 'CONNECTION_REFUSED'];

/** @type {json.InstanceState[]} */
const STATES = ['UP', 'STARTING', 'DOWN', 'OUT_OF_SERVICE', 'UNKNOWN', 'SUSPECT', 'DRAINING', 'UNREACHABLE', 'REFUSING_CONNECTIONS', 'EJECTED', 'OUTLIER'];

/** @param {number} time */
const instant = time => new Date(time).toISOString();

/** The generator Mulberry32. */
export class Random {
    /** @param {number} seed */
    constructor(seed) {
        this.state = seed;
    }

    /** @param {number} limit exclusive */
    below(limit) {
        this.state = (this.state + 0x6d2b79f5) | 0;
        let bits = Math.imul(this.state ^ (this.state >>> 15), this.state | 1);
        bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
        return Math.floor((((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32) * limit);
    }

    /**
     * @template T
     * @param {T[]} items
     */
    pick(items) {
        return items[this.below(items.length)];
    }

    /**
     * Returns up to `most` results of a function.
     *
     * @template T
     * @param {number} most
     * @param {() => T} create
     */
    some(most, create) {
        return Array.from({ length: this.below(most + 1) }, create);
    }
}

/** The processes of a cluster and its event log. The first process serves the page. */
class Life {
    /** @type {Process[]} */
    processes = [];
    /** @type {json.EventDescriptor[]} */
    events = [];

    /** @param {Random} random */
    constructor(random) {
        this.random = random;
        this.time = NOW - random.pick([1, 10, 70]) * 60_000;
        this.services = SERVICES.slice(0, 1 + random.below(SERVICES.length));
        this.zones = random.pick([[''], ['a', 'b']]);
        this.network = random.pick([10, 127]);
        this.start(random.pick(SERVICES), '1.0');
        this.events = [{ at: instant(this.time), kind: 'STARTED' }];
        for (let steps = random.pick([0, 2, 6, 40]); steps > 0; steps--) {
            this.step();
        }
    }

    /** Something happens to a few instances of one service, one after the other. */
    step() {
        const { random } = this;
        const service = random.pick(this.services);
        const version = random.pick(VERSIONS);
        const evidence = random.pick(EVIDENCE);
        const state = random.pick(STATES);
        /** @type {json.HistoryEntryKind} */
        const kind = random.pick(['RECOVERED', 'RETURNED', 'EJECTED', 'OUTLIER', 'PUBLISHED', 'DISAGREED', 'AGREED']);
        /** @type {json.HistoryEntryKind} */
        const ownKind = random.pick(['OUTAGE', 'CALLS_FAILED', 'PAUSED', 'ISOLATED', 'RECONNECTED']);
        const millis = () => random.pick([20, 1500, 4000, 90_000]);
        /** @type {((it: Process) => void)[]} */
        const actions = [
            () => this.start(service, version),
            () => this.start(service, random.pick(VERSIONS)),
            it => this.change(it, 'LEFT', 'LEFT'),
            it => this.change(Object.assign(it, { evidence }), 'DEAD', 'DIED'),
            it => this.change(Object.assign(it, { evidence }), state, undefined),
            it => this.change(it, random.pick(['UP', 'DOWN', 'OUT_OF_SERVICE']), 'STATUS'),
            it => this.restart(it, random.pick([version, it.version])),
            it => {
                this.start(service, version);
                this.change(it, 'LEFT', 'LEFT');
            },
            it => this.log(it, kind, { evidence, millis: millis(), reason: random.pick(['REFUSED', 'it is slow']), published: 'refresh' }),
            () => {
                const about = ['OUTAGE', 'CALLS_FAILED'].includes(ownKind) ? service || 'orders' : undefined;
                this.events.push({ at: instant(this.time), kind: ownKind, service: about, millis: millis(), reason: 'Calls fail.' });
            },
        ];
        const action = random.pick(actions);
        for (let count = random.pick([1, 1, 2, 3, 9]); count > 0; count--) {
            this.time = Math.min(NOW, this.time + random.pick([1, 700, 700, 9000, 70_000]));
            const running = this.processes.slice(1).filter(it => it.service === service && !['LEFT', 'DEAD'].includes(it.state));
            action(running.length ? random.pick(running) : this.start(service, version));
        }
    }

    /**
     * @param {string} service
     * @param {string} version
     */
    start(service, version) {
        const number = this.processes.length + 1;
        const host = `${this.network}.0.${number >> 8}.${number & 255}`;
        const name = service ? `${service}-${number}` : `${host}:7946`;
        /** @type {Process} */
        const it = { service, name, host, version, zone: this.random.pick(this.zones), started: this.time, since: this.time, state: 'UP' };
        this.processes.push(it);
        this.log(it, 'JOINED');
        return it;
    }

    /**
     * @param {Process} it
     * @param {string} version
     */
    restart(it, version) {
        const previousVersion = it.version;
        Object.assign(it, { version, started: this.time, since: this.time, state: 'UP' });
        this.log(it, 'RESTARTED', { previousVersion });
    }

    /**
     * @param {Process} it
     * @param {Process['state']} state
     * @param {json.HistoryEntryKind | undefined} kind
     */
    change(it, state, kind) {
        Object.assign(it, { state, since: this.time });
        if (kind) {
            const status = kind === 'STATUS' ? /** @type {json.InstanceStatus} */ (state) : undefined;
            this.log(it, kind, { state: status, evidence: kind === 'DIED' ? it.evidence : undefined });
        }
    }

    /**
     * @param {Process} it
     * @param {json.HistoryEntryKind} kind
     * @param {Partial<json.EventDescriptor>} [fields]
     */
    log({ name, host, service, version }, kind, fields = {}) {
        const instance = service ? { service, version } : {};
        this.events.push({ at: instant(this.time), kind, member: name, address: `${host}:7946`, ...instance, ...fields });
    }
}

/**
 * @param {Random} random
 * @returns {Report}
 */
export function generateReport(random) {
    const { processes, events } = new Life(random);
    const hasCalls = random.below(2) === 0;
    const names = [...new Set(processes.map(it => it.service))].filter(Boolean);
    /** @param {string} service */
    const instancesOf = service => processes.filter(it => it.service === service && it.state !== 'LEFT').map(describeInstance);
    const members = processes.map(it => describeMember(it, hasCalls && random.below(8) > 0, random));
    return {
        time: instant(NOW),
        version: '1',
        cluster: 'generated',
        self: describeSelf(members[0]),
        problems: [],
        members,
        services: Object.fromEntries(names.map(name => [name, instancesOf(name)])),
        absent: names
            .filter(name => instancesOf(name).every(it => it.state === 'DEAD'))
            .map(name => {
                const ended = processes.filter(it => it.service === name).map(describeEnd);
                return { name, state: 'NO_INSTANCE', since: ended[0].at, instances: instancesOf(name), calls: [], ended, similar: [] };
            }),
        ended: processes.filter(it => it.service && ['LEFT', 'DEAD'].includes(it.state)).map(describeEnd),
        events,
        calls: [],
        diagnosis: random.some(random.pick([0, 0, 2, 10]), () => generateProblem(random, random.pick(processes))),
        callGraph: members[0].labels['gossip-discovery-calls'] ? generateCalls(random, names, processes) : undefined,
    };
}

/**
 * @param {Process} it
 * @param {boolean} hasCalls
 * @param {Random} random
 * @returns {json.MemberDescriptor}
 */
function describeMember({ name, host, service, zone, state, started, since, evidence }, hasCalls, random) {
    const isSuspect = ['SUSPECT', 'UNREACHABLE', 'REFUSING_CONNECTIONS'].includes(state);
    const status = state === 'LEFT' || state === 'DEAD' ? state : isSuspect ? 'SUSPECT' : 'ALIVE';
    return {
        name,
        address: `${host}:7946`,
        id: name,
        status,
        started: instant(started),
        since: instant(since),
        labels: { ...(zone && { zone }), ...(hasCalls && { 'gossip-discovery-calls': 'true' }) },
        services: service ? [service] : [],
        ...(status !== 'ALIVE' && { evidence, reporters: 1 + random.below(3) }),
        agrees: random.pick([true, true, true, true, false, undefined]),
    };
}

/**
 * @param {Process} it
 * @returns {json.InstanceDescriptor}
 */
function describeInstance(it) {
    const state = it.state === 'LEFT' ? 'DEAD' : it.state;
    const callable = ['UP', 'OUTLIER'].includes(state);
    const hasEnded = state === 'DEAD' && it.evidence === 'CONNECTION_REFUSED';
    return {
        id: it.name,
        host: it.host,
        port: 8080,
        secure: false,
        version: it.version,
        metadata: { 'management.port': '8080' },
        node: `${it.host}:7946`,
        state,
        since: instant(it.since),
        callable,
        reason: callable || hasEnded ? undefined : state,
        ejection: state === 'EJECTED' ? { since: instant(it.since), failures: 1, reason: 'REFUSED' } : undefined,
        ended: hasEnded ? describeEnd(it) : undefined,
    };
}

/**
 * @param {Process} it
 * @returns {json.TerminationDescriptor}
 */
function describeEnd(it) {
    const { name, service, started, since, state, evidence } = it;
    const { id, host, port, version, node } = describeInstance({ ...it, state: 'UP' });
    return { name, service, id, host, port, version, node, started: instant(started), at: instant(since), cause: state === 'LEFT' ? 'LEFT' : 'DIED', evidence };
}

/**
 * @param {json.MemberDescriptor} member
 * @returns {json.SelfDescriptor}
 */
function describeSelf({ name, address, id, started }) {
    return {
        name,
        address,
        id,
        started,
        localHealth: 0,
        unreached: false,
        unreachableInstances: [],
        encryption: 'ON',
        detection: { suspectAfterMillis: 1500, removedAfterMillis: 6000 },
        seeds: [],
        rejections: [],
        minutes: { localHealth: [0], roundTripMicros: [0], probes: [0], retried: [0], failed: [0], bytes: [0] },
    };
}

/**
 * @param {Random} random
 * @param {Process} it
 * @returns {json.Problem}
 */
function generateProblem(random, { name, service, since }) {
    const subject = random.pick([name, service || name]);
    return {
        kind: random.pick(['NO_INSTANCE', 'INSTANCES_LOST', 'MISSING_SERVICE', 'CALLS_FAIL', 'PEER_REJECTED', 'INSTANCE_UNREACHABLE']),
        subject,
        severity: random.pick(['WARNING', 'CRITICAL']),
        summary: `${subject} has a problem.`,
        detail: '',
        since: random.pick([instant(since), undefined]),
        before: '',
        services: service ? [service] : [],
        affected: random.some(1, () => 'shop'),
        service,
        ended: false,
    };
}

/**
 * @param {Random} random
 * @param {string[]} names
 * @param {Process[]} processes
 * @returns {json.CallGraph}
 */
function generateCalls(random, names, processes) {
    const metrics = () => {
        const calls = random.pick([0, 1, 2, 1200]);
        const errors = Math.min(calls, random.below(3));
        return { calls, seconds: 60, errors, clientErrors: 0, redirects: 0, waiting: 0, p50Millis: 5, p95Millis: 9, p99Millis: 20 };
    };
    const steps = Array(30).fill(3);
    const chart = { start: instant(NOW - 890_000), calls: steps, errors: steps, clientErrors: steps, p95Millis: steps };
    /** @type {() => json.FaultyInstance} */
    const fault = () => ({ instance: random.pick(processes).name, fault: 'REFUSED', why: 'it is ejected' });
    return {
        time: instant(NOW),
        members: processes.length,
        asked: processes.length,
        missing: [],
        since: chart.start,
        edges: names.map(service => (
            { caller: 'shop', service, members: 1, failing: false, lastMinute: metrics(), lastCall: instant(NOW), faults: random.some(1, fault) })),
        services: names.map(service => (
            { service, source: 'CALLERS', failing: false, lastMinute: metrics(), completeSince: chart.start, chart, versions: [], instances: [] })),
        uncounted: [],
    };
}

/**
 * Returns up to 24 steps in any order, because a node keeps only the latest ones, and rumors overtake each other.
 *
 * @param {Random} random
 * @param {Report} report
 * @returns {json.ExplanationDescriptor}
 */
export function generateExplanation(random, { members }) {
    let time = NOW - 60_000;
    const name = () => random.pick(members).name;
    /** @type {json.ExplanationKind[]} */
    const kinds = random.pick([['NO_REPLY'], ['NO_REPLY', 'NO_REPLY', 'NO_REPLY', 'SUSPECTED', 'DECLARED_DEAD', 'REPLY', 'REFUTED', 'FOUND']]);
    /** @type {() => json.StepDescriptor} */
    const step = () => ({
        at: instant((time += 1 + random.below(2000))),
        kind: random.pick(kinds),
        text: 'was found',
        localHealth: 0,
        earlier: false,
        millis: random.pick([500, 7000]) + random.below(100),
        attempts: random.below(4),
        helpers: random.some(2, name),
        tcp: random.pick(['ACCEPTED', 'REFUSED', undefined]),
        by: [name()],
        evidence: random.pick(EVIDENCE),
    });
    const lastReply = instant(time - random.pick([0, 600, 9000]));
    return { name: '', address: '', lastReply, confirmations: random.below(4), steps: random.some(24, step) };
}

/**
 * @param {Random} random
 * @param {Report} report
 */
export function generateQuery(random, { members }) {
    const words = [
        () => random.pick(SERVICES),
        () => random.pick(members).name,
        () => random.pick(members).address,
        () => `version:${random.pick(VERSIONS)}`,
        () => `state:${random.pick([...STATES, 'DEAD']).toLowerCase().replaceAll('_', '-')}`,
        () => random.pick([...VERSIONS, 'zone:a', 'ordrs', 'ORDERS', 'constructor', '__proto__:x', '(*', '<b>', ':', ' ']),
    ];
    return random.some(2, () => random.pick(words)()).join(' ');
}
