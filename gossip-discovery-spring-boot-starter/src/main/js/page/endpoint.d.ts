/*
 * The JSON of the endpoint. Do not edit: EndpointTypesTest writes this file from the Java records,
 * whose Javadoc explains the fields. A field that is null in Java is absent here.
 */

/** A time in ISO 8601, such as "2026-03-01T12:00:00.250Z". */
export type Instant = string;

export interface CallDescriptor {
    failed: number;
    last: Instant;
    reason: string;
}

export interface CallGraph {
    time: Instant;
    members: number;
    asked: number;
    missing: Missing[];
    since: Instant;
    edges: Edge[];
    services: ServiceMetrics[];
    uncounted: UncountedEdge[];
}

export type Cause =
    | 'DEREGISTERED'
    | 'LEFT'
    | 'DIED'
    | 'REPLACED'
    | 'UNKNOWN';

export interface Chart {
    start: Instant;
    calls: number[];
    errors: number[];
    clientErrors: number[];
    p95Millis: number[];
}

export interface ClusterDescriptor {
    time: Instant;
    version: string;
    cluster: string;
    self: SelfDescriptor;
    problems: Problem[];
    members?: MemberDescriptor[];
    services?: Record<string, InstanceDescriptor[]>;
    absent?: ServiceDescriptor[];
    ended?: TerminationDescriptor[];
    events?: EventDescriptor[];
    counters?: Record<string, number>;
    calls: FiguresDescriptor[];
    settings?: SettingsComparison;
    diagnosis?: Problem[];
    callGraph?: CallGraph;
    pauseMillis?: number;
}

export interface Detection {
    preset?: string;
    suspectAfterMillis: number;
    removedAfterMillis: number;
}

export interface Difference {
    setting: string;
    value: string;
    common: string;
    members: string[];
}

export interface Edge {
    caller: string;
    service: string;
    members: number;
    failing: boolean;
    lastMinute: Metrics;
    lastCall: Instant;
    faults: FaultyInstance[];
}

export interface EjectionDescriptor {
    since: Instant;
    failures: number;
    reason: string;
}

export type Encryption =
    | 'ON'
    | 'OFF'
    | 'UNPROTECTED';

export interface EventDescriptor {
    at: Instant;
    kind: HistoryEntryKind;
    member?: string;
    address?: string;
    service?: string;
    version?: string;
    previousVersion?: string;
    evidence?: FailureEvidence;
    millis?: number;
    state?: InstanceStatus;
    reason?: string;
    published?: string;
}

export interface ExplanationDescriptor {
    name: string;
    address: string;
    id?: string;
    status?: MemberStatus;
    started?: Instant;
    since?: Instant;
    lastReply?: Instant;
    confirmations: number;
    calls?: CallDescriptor;
    ended?: TerminationDescriptor;
    steps: StepDescriptor[];
}

export type ExplanationKind =
    | 'FOUND'
    | 'REPLY'
    | 'NO_REPLY'
    | 'SUSPECTED'
    | 'DECLARED_DEAD'
    | 'LEFT'
    | 'REFUTED'
    | 'RESTARTED';

export type FailureEvidence =
    | 'NO_REPLY'
    | 'FROZEN'
    | 'CONNECTION_REFUSED';

export interface FaultyInstance {
    instance: string;
    fault: InstanceFault;
    why: string;
}

export interface FiguresDescriptor {
    service: string;
    id: string;
    node: string;
    share: number;
    millis?: number;
    running: number;
    ended: number;
    errors: number;
    state: FiguresState;
    why?: string;
}

export type FiguresState =
    | 'NORMAL'
    | 'FAILING'
    | 'SLOW';

export type Gap =
    | 'SILENT'
    | 'INVALID'
    | 'TRUNCATED';

export type HistoryEntryKind =
    | 'STARTED'
    | 'JOINED'
    | 'RESTARTED'
    | 'LEFT'
    | 'SUSPECTED'
    | 'DIED'
    | 'RECOVERED'
    | 'RETURNED'
    | 'STATUS'
    | 'EJECTED'
    | 'OUTLIER'
    | 'CALLS_FAILED'
    | 'PUBLISHED'
    | 'DISAGREED'
    | 'AGREED'
    | 'ISOLATED'
    | 'RECONNECTED'
    | 'PAUSED'
    | 'OUTAGE';

export interface InstanceDescriptor {
    id: string;
    host: string;
    port: number;
    secure: boolean;
    version: string;
    metadata: Record<string, string>;
    node: string;
    state: InstanceState;
    since?: Instant;
    callable: boolean;
    reason?: InstanceState;
    override?: InstanceStatus;
    ejection?: EjectionDescriptor;
    ended?: TerminationDescriptor;
}

export type InstanceFault =
    | 'FAILING_OUTLIER'
    | 'SLOW_OUTLIER'
    | 'REFUSED'
    | 'TIMED_OUT'
    | 'UNKNOWN_HOST'
    | 'TLS'
    | 'BROKEN'
    | 'TIMEOUT_OUTLIER';

export type InstanceState =
    | 'UP'
    | 'STARTING'
    | 'DOWN'
    | 'OUT_OF_SERVICE'
    | 'UNKNOWN'
    | 'SUSPECT'
    | 'DRAINING'
    | 'DEAD'
    | 'UNREACHABLE'
    | 'REFUSING_CONNECTIONS'
    | 'NO_PORT'
    | 'FILTERED'
    | 'EJECTED'
    | 'FAILING'
    | 'OUTLIER';

export type InstanceStatus =
    | 'UP'
    | 'STARTING'
    | 'DRAINING'
    | 'OUT_OF_SERVICE'
    | 'DOWN'
    | 'UNKNOWN';

export interface MemberDescriptor {
    name: string;
    address: string;
    id: string;
    status: MemberStatus;
    started: Instant;
    since?: Instant;
    labels: Record<string, string>;
    services: string[];
    failingIndicators?: string[];
    failingCheck?: string;
    evidence?: FailureEvidence;
    reporters?: number;
    deadAt?: Instant;
    agrees?: boolean;
}

export type MemberStatus =
    | 'ALIVE'
    | 'SUSPECT'
    | 'DEAD'
    | 'LEFT';

export interface Metrics {
    calls: number;
    seconds: number;
    errors: number;
    clientErrors: number;
    redirects: number;
    waiting: number;
    p50Millis: number;
    p95Millis: number;
    p99Millis: number;
}

export interface Minutes {
    localHealth: number[];
    roundTripMicros: number[];
    probes: number[];
    retried: number[];
    failed: number[];
    bytes: number[];
}

export interface Missing {
    member: string;
    application: string;
    gap: Gap;
}

export interface Problem {
    kind: ProblemKind;
    subject: string;
    severity: Severity;
    summary: string;
    detail: string;
    since?: Instant;
    before: string;
    services: string[];
    affected: string[];
    service: string;
    ended: boolean;
}

export type ProblemKind =
    | 'NODE_IMPAIRED'
    | 'NOT_JOINED'
    | 'CALLER_FAILS'
    | 'CALLS_FAIL'
    | 'INSTANCES_FAIL'
    | 'CLIENT_ERRORS'
    | 'REDIRECTS'
    | 'CALLS_SLOW'
    | 'FALLBACK'
    | 'LAST_RESORT'
    | 'INSTANCE_UNREACHABLE'
    | 'START_FAILS'
    | 'UDP_BLOCKED'
    | 'TCP_BLOCKED'
    | 'INSTANCES_AVOIDED'
    | 'INSTANCES_LOST'
    | 'CALLS_UNKNOWN'
    | 'VIEWS_DIFFER'
    | 'BRIDGE_OPEN'
    | 'NO_INSTANCE'
    | 'MISSING_SERVICE'
    | 'FALLBACK_UNREACHABLE'
    | 'SEEDS_LOST'
    | 'KEY_REJECTED'
    | 'INDICATORS_FAIL'
    | 'PEER_REJECTED'
    | 'CHECK_FAILS';

export interface RejectedSender {
    from: string;
    reason: string;
    packets: number;
    since: Instant;
    last: Instant;
}

export type ReplyPath =
    | 'UDP'
    | 'TCP'
    | 'HELPER';

export interface SeedDescriptor {
    source: string;
    addresses: string[];
    failure?: string;
}

export interface SelfDescriptor {
    name: string;
    address: string;
    id: string;
    started: Instant;
    localHealth: number;
    failure?: string;
    isolatedSince?: Instant;
    lastReply?: Instant;
    unreached: boolean;
    unreachableInstances: string[];
    encryption: Encryption;
    detection: Detection;
    seeds: SeedDescriptor[];
    rejections: RejectedSender[];
    minutes: Minutes;
}

export interface ServedMetrics {
    name: string;
    lastMinute: Metrics;
}

export interface ServiceDescriptor {
    name: string;
    state: ServiceState;
    since?: Instant;
    failingSince?: Instant;
    instances: InstanceDescriptor[];
    calls: FiguresDescriptor[];
    ended: TerminationDescriptor[];
    similar: string[];
}

export interface ServiceMetrics {
    service: string;
    source: Source;
    failing: boolean;
    lastMinute: Metrics;
    completeSince: Instant;
    chart: Chart;
    versions: ServedMetrics[];
    instances: ServedMetrics[];
}

export type ServiceState =
    | 'CALLABLE'
    | 'NO_REPLY'
    | 'NOT_CALLABLE'
    | 'NO_INSTANCE'
    | 'OTHER_REGISTRY'
    | 'FALLBACK'
    | 'UNKNOWN';

export interface SettingsComparison {
    members: string[];
    missing: string[];
    common: Record<string, string>;
    differences: Difference[];
}

export type Severity =
    | 'WARNING'
    | 'CRITICAL';

export type Source =
    | 'CALLERS'
    | 'INSTANCES'
    | 'SOME_CALLERS';

export interface StepDescriptor {
    at: Instant;
    kind: ExplanationKind;
    text: string;
    localHealth: number;
    earlier: boolean;
    millis?: number;
    attempts?: number;
    path?: ReplyPath;
    helpers?: string[];
    missingHelpers?: string[];
    tcp?: TcpAnswer;
    by?: string[];
    evidence?: FailureEvidence;
    reporters?: number;
    deadAt?: Instant;
}

export type TcpAnswer =
    | 'REFUSED'
    | 'ACCEPTED'
    | 'NO_ANSWER';

export interface TerminationDescriptor {
    name: string;
    service: string;
    id: string;
    host: string;
    port: number;
    version: string;
    node: string;
    started: Instant;
    at: Instant;
    cause: Cause;
    evidence?: FailureEvidence;
}

export interface UncountedEdge {
    caller: string;
    service: string;
    members: number;
}
