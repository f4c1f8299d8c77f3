/** The section "Try it", which suggests experiments to new users who run a few instances on one machine. */

import { byService } from '../facts/cluster.js';
import { STATES } from '../facts/states.js';
import { HOUR } from '../facts/text.js';
import { drawShape, html } from '../lib/draw.js';

/** @import { Cluster, View } from '../types.js' */

const MAX_INSTANCES_TO_TRY = 5;
const MAX_SERVICES_TO_TRY = 3;

/**
 * Returns whether the user seems to be trying the library out: the cluster is new, has always been small, and has no
 * problems except those that the suggested steps cause.
 *
 * @param {View} view
 */
export function canTry({ cluster, query, rollouts, now }) {
    const { instances, events, members, self } = cluster;
    const seen = new Set([...instances.map(it => it.member.name), ...events.flatMap(event => event.member ?? [])]);
    const isSmall = seen.size <= MAX_INSTANCES_TO_TRY && cluster.services.length <= MAX_SERVICES_TO_TRY;
    const isNew = members.every(member => now - member.started < HOUR);
    const isCalm =
        !cluster.absent.length &&
        !rollouts.length &&
        instances.every(it => it.service === self.services[0] || STATES[it.state].isUp || it.state === 'STARTING');
    const everRun = byService([...instances, ...cluster.former]);
    const hasTried = everRun.some(([name, all]) => name !== self.services[0] && new Set(all.map(it => it.key)).size > 2);
    return !hasTried && cluster.isOnOneMachine && isSmall && isNew && isCalm && !query && self.services.length > 0;
}

/** @param {View} view */
export function drawTryIt(view) {
    return canTry(view) && html`
        <section aria-labelledby="try-it">
            <h2 id="try-it">Try it</h2>
            <ol class="columns">
                ${listSteps(view.cluster).map(({ title, code, text, isDone }, i) => html`
                    <li key=${i}>
                        <h3>
                            ${isDone ? drawShape('works') : html`<span class="soft">${i + 1}</span>`}
                            ${title}${isDone && html`<span class="hidden"> (done)</span>`}
                        </h3>
                        <pre>
                            <button class="link" data-copy="code" aria-label=${`Copy step ${i + 1}`}>Copy</button>
                            <code>${code}</code>
                        </pre>
                        <p class="soft">${text}</p>
                    </li>`)}
            </ol>
        </section>`;
}

/** @param {Cluster} cluster */
function listSteps(cluster) {
    const [service] = cluster.self.services;
    const all = cluster.instances.filter(it => it.service === service);
    const port = all.findLast(it => it.member !== cluster.self)?.port ?? freePort(cluster);
    return [
        {
            title: `Start a second ${service}`,
            code: `--server.port=${port}`,
            text: 'Start the application once more, with this argument. It appears above as soon as it is ready.',
            isDone: all.length > 1,
        },
        {
            title: 'Call both by one name',
            code: `restTemplate.getForObject(\n  "http://${service}/", String.class)`,
            text: html`From another application, with a load-balanced <code>RestTemplate</code>. The two get the calls by round robin.`,
        },
        {
            title: 'Kill one, and go on calling',
            code: `kill -9 $(lsof -ti:${port} \\\n  -sTCP:LISTEN)`,
            text: 'One call may fail, then all go to the other one. Click the dead one to see how it was detected.',
            isDone: cluster.events.some(event => event.kind === 'DIED' && event.service === service),
        },
    ];
}

/**
 * Returns a port that no known instance uses.
 *
 * @param {Cluster} cluster
 */
function freePort({ instances, self }) {
    const used = new Set(instances.map(it => it.port));
    let port = (instances.find(it => it.member === self)?.port || 8080) + 10;
    while (used.has(port)) {
        port++;
    }
    return port;
}
