/* The types that several modules share. Times and durations are numbers of milliseconds. */

import type * as json from './endpoint.js';

/** An answer of the endpoint, completed with the fields that only an earlier answer had. */
export type Report = json.ClusterDescriptor &
    Required<Pick<json.ClusterDescriptor, 'members' | 'services' | 'absent' | 'ended' | 'events' | 'diagnosis'>>;

export interface Member extends Omit<json.MemberDescriptor, 'started' | 'since'> {
    started: number;
    since?: number;
    hasCalls?: boolean; // whether it has the module for calls
}

/** The states that an instance itself can have. A suspect is shown as frozen if its member is. */
export type ShownState = Exclude<json.InstanceState, 'NO_PORT' | 'FILTERED' | 'FAILING'> | 'FROZEN' | 'AVOIDED' | 'NOT_ANSWERING';

export interface Instance extends Omit<json.InstanceDescriptor, 'since' | 'state'> {
    state: ShownState;
    service: string; // empty for a member that only calls others
    member: Member;
    name: string; // what links use
    label: string; // what people read
    key: string; // unique in the cluster
    endpoint: string; // host and port
    zone: string;
    region: string;
    started: number;
    since?: number;
    isLatest: boolean; // whether it has the latest version of its service
    served?: json.Metrics & { share: number }; // if it has reported requests; the share is that of its service's
    isCounted?: boolean; // whether it counts its requests, and this node asks for them
    isSampled?: boolean; // whether only a sample of the members was asked
    calls?: json.FiguresDescriptor; // if this application calls its service
    faults: ReportedFault[]; // what its callers in the whole cluster report
    problem?: json.Problem; // if callers get no answer from it, or from any instance of its service
}

export interface ReportedFault extends json.FaultyInstance {
    caller: string;
}

/** A service without a running instance. */
export interface AbsentService extends Omit<json.ServiceDescriptor, 'since' | 'failingSince'> {
    since?: number;
    failingSince?: number;
}

export interface ClusterEvent extends Omit<json.EventDescriptor, 'at'> {
    at: number;
}

/** A report, prepared for drawing. */
export interface Cluster {
    name: string;
    self: Member;
    members: Member[];
    live: Member[];
    others: Member[]; // the live members but this node
    isProvisional: boolean; // whether a member without services may be starting or stopping
    isMixed: boolean; // whether some members lack the module for calls
    partlyCounted: Set<string>; // the services, in lower case, whose requests may pass only members without the module
    instances: Instance[];
    former: Instance[]; // those that have ended in the last hour, oldest first
    services: string[]; // the names, also of the absent ones
    absent: AbsentService[];
    zones: string[];
    isOnOneMachine: boolean;
    events: ClusterEvent[];
}

/** How the page shows a state of an instance. */
export interface State {
    label: string;
    complement?: string; // what follows "is", if the label cannot
    shape: string;
    isUp?: boolean; // whether the instance says so, and its node replies
    isPlanned?: boolean;
    isNotReplying?: boolean;
    isDownOrDead?: boolean;
}

export type Row = [service: string, instances: Instance[]];

export type Layout = 'few' | 'some' | 'many';

/** The change of a service to another version. */
export interface Rollout {
    service: string;
    from?: string;
    to: string;
    began: number;
    ended?: number;
    done: number; // instances that are up with the new version
    total: number; // instances that are up
    starts: number[]; // when each of the done instances got ready
}

/** A line of the section "Last hour". */
export interface Entry {
    at: number;
    until?: number; // the end, if it stands for a span of time
    events?: ClusterEvent[]; // those that it tells, unless it follows from the instances
    shape: string;
    name: string;
    text: string;
    show?: string; // the member that a click shows
    find?: string; // what a click searches for
}

/** The headline at the top of the page. */
export interface Sentence {
    fact: string | Drawing;
    effect?: string | Drawing;
    isAlarm?: boolean; // whether calls fail, or are likely to
    isWarning?: boolean;
    problem?: json.Problem; // the one that it tells
}

/** An observation that led to the status of a member. */
export interface Step extends Omit<json.StepDescriptor, 'at'> {
    at: number;
    millis: number; // 0 unless the step is a probe
    by: string[]; // empty unless the step is a report
}

/** A step of the failure detection, formatted as a line of text. */
export interface Line {
    text: string;
    color?: string;
    at?: number;
    topic?: string; // lines with the same topic repeat each other, even if their figures differ
    isVerdict?: boolean; // whether the member changes its status here
}

export interface Phase {
    name: string;
    color: string;
    millis: number;
}

export interface Hint {
    text: string;
    isCause?: boolean;
}

/** The content of the panel that explains one instance. */
export interface Panel {
    it?: Instance;
    title: string;
    subtitle: string;
    verdict: string; // who has decided the status of its member, if that does not reply
    affected: string;
    hints: Hint[];
    phases: Phase[];
    steps: Line[];
    facts: string[][]; // each is a name and a value
}

/** The latest request about one member, and the latest answer about it. */
export interface Details {
    isFor: string;
    askedAt: number; // on the clock of the browser
    version?: string; // of the report at that time
    answer?: json.ExplanationDescriptor;
}

/** The settings of all members. There is no answer while the node asks them. */
export interface Settings {
    at: number;
    answer?: json.SettingsComparison;
}

/** Everything that the page knows. */
export interface Page {
    query: string;
    shown: string; // the member in the panel
    service: string; // the service in the panel. At most one of the two is set
    report?: Report; // the latest answer of the endpoint
    cluster?: Cluster;
    hasFailed: boolean; // whether the latest request has got no usable answer
    failure: string; // why, if that is known
    explanation?: Details; // what this node knows about the shown member
    settings?: Settings; // if the reader asked for them
    hint?: { key?: string; left: number; top: number }; // the instance that the tooltip describes, and its position
    layout?: Layout; // of the services
    isPointerOverTiles: boolean;
    showsAllServices: boolean;
    showsAllEntries: boolean;
}

/** What the sections draw: the page after the first answer, and what follows from it. */
export interface View extends Page {
    report: Report;
    cluster: Cluster;
    layout: Layout;
    age: number; // of the latest answer
    isStale: boolean; // whether that answer is too old to be taken for the present
    now: number; // on the clock of the node. It stands still while the answer is stale
    instances: Instance[]; // those that match the query
    former: Instance[]; // those that match the query
    absent: AbsentService[]; // those that match the query
    events: ClusterEvent[]; // those whose own member matches the query, also if it has stopped
    problems: json.Problem[]; // those of the services and members that match the query
    rollouts: Rollout[];
    entries: Entry[];
}
