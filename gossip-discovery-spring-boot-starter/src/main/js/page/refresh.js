/* Requests to the endpoint: once a second while the page is visible, unless the node asks for a longer pause. */

import { faultsVersion } from './facts/call-graph.js';
import { setCalls } from './facts/calls.js';
import { instanceNamed, readCluster, silences } from './facts/cluster.js';
import { SECOND } from './facts/text.js';
import { change, createView, draw, page } from './page.js';

/** @import { ClusterDescriptor, ExplanationDescriptor } from './endpoint.js' */
/** @import { Report } from './types.js' */

const INTERVAL = SECOND;
const TIMEOUT = 5 * SECOND;

/** An open explanation is read again after this time, or if something has changed. */
const EXPLANATION_AGE = 5 * SECOND;

/** @type {number | undefined} */
let timer;

/** Counts the requests for the report. A tab that is shown again sends one although the last may still be open. */
let requests = 0;

/**
 * Reads the endpoint, which has the same address as this page. Rejects with an Error.
 *
 * @param {string} path
 * @returns {Promise<unknown>}
 */
async function ask(path) {
    const response = await fetch(location.pathname.replace(/\/$/, '') + path, {
        headers: { Accept: 'application/json' },
        // Without this, the Back button could show the cached JSON instead of the page.
        cache: 'no-store',
        // A login page is often on another host, to which this page may not connect.
        redirect: 'manual',
        signal: AbortSignal.timeout(TIMEOUT),
    });
    const { ok, status, type, headers } = response;
    if (type === 'opaqueredirect' || [401, 403].includes(status) || (ok && !headers.get('Content-Type')?.includes('json'))) {
        throw new Error('Reload the page to sign in again.');
    }
    if (!ok) {
        throw new Error(status === 404 ? 'The node is stopped.' : `It answers with status ${status}.`);
    }
    return response.json();
}

/**
 * Rejects an answer that something between the endpoint and this page has changed, such as a ResponseBodyAdvice.
 *
 * @param {string} query
 */
async function askReport(query) {
    const answer = /** @type {ClusterDescriptor | null} */ (await ask(query));
    if (typeof answer?.version !== 'string') {
        throw new Error(`This page cannot read its answer. Check what changes the JSON of Actuator: ${JSON.stringify(answer).slice(0, 120)}…`);
    }
    return answer;
}

const askExplanation = /** @type {(path: string) => Promise<ExplanationDescriptor>} */ (ask);

/** Reads the endpoint now, and again after a pause. */
export async function refresh() {
    clearTimeout(timer);
    if (document.hidden) {
        // Polling resumes when the page becomes visible again.
        return;
    }
    const version = page.report?.version ?? '';
    const request = ++requests;
    const answer = await askReport(`?diagnosis=true&version=${encodeURIComponent(version)}`).catch(
        /** @param {Error} error */ error => error,
    );
    if (request !== requests) {
        return;
    }
    timer = setTimeout(refresh, answer instanceof Error ? INTERVAL : (answer.pauseMillis ?? INTERVAL));
    if (answer instanceof Error) {
        // Show only our own error messages, not those that the browser generates.
        change({ hasFailed: true, failure: answer.name === 'Error' ? answer.message : '' });
        return;
    }
    try {
        receive(answer);
    } catch (error) {
        console.error(error);
        change({ hasFailed: true, failure: `This page cannot read its answer: ${error}.` });
    }
    refreshExplanation();
}

/**
 * Merges a response into the page state. A response without members only updates the statistics, the calls and the
 * diagnosis.
 *
 * @param {ClusterDescriptor} answer
 */
function receive(answer) {
    const { callGraph } = answer;
    const report = /** @type {Report} */ ({ ...page.report, ...answer, callGraph }); // the first answer has all fields
    /** @param {Report} [it] */
    const faultsOf = it => [faultsVersion(it?.callGraph), ...silences(it?.diagnosis).map(problem => problem.summary)].join();
    const hasOtherFaults = faultsOf(report) !== faultsOf(page.report);
    const cluster = answer.members || hasOtherFaults || page.cluster?.isProvisional ? readCluster(report) : page.cluster;
    if (cluster) {
        setCalls(cluster, report);
    }
    change({ report, cluster, hasFailed: false, failure: '' });
}

/** Reads the open explanation again if it is old, and draws the page with it. */
export async function refreshExplanation() {
    const { shown, cluster, report } = page;
    const last = page.explanation?.isFor === shown ? page.explanation : undefined;
    const isFresh = last && last.version === report?.version && performance.now() - last.askedAt <= EXPLANATION_AGE;
    if (!shown || isFresh) {
        return;
    }
    const instance = cluster && instanceNamed(cluster, shown);
    const address = instance?.ended ? instance.id : instance?.node; // another process may have the address of one that has ended
    const request = { isFor: shown, askedAt: performance.now(), version: report?.version };
    // Record the request now, so that it is not sent again while the response is pending.
    page.explanation = { ...request, answer: last?.answer };
    if (address) {
        // If this fails, the last answer stays, and the next refresh says that this node does not answer.
        const answer = await askExplanation(`/members/${encodeURIComponent(address)}`).catch(() => last?.answer);
        if (page.explanation.isFor === shown) {
            page.explanation = { ...page.explanation, answer };
            draw();
        }
    }
}

/** Asks all members for their versions and settings. */
export async function readSettings() {
    const at = createView()?.now ?? Date.now();
    change({ settings: { at } });
    const version = encodeURIComponent(page.report?.version ?? '');
    const report = await askReport(`?settings=true&version=${version}`).catch(() => undefined);
    change({ settings: report?.settings && { answer: report.settings, at } });
}
