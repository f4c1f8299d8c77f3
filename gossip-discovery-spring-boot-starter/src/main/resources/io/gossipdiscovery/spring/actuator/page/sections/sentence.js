/* The top of the page: the most important fact with its effect on calls, and the counts. */

/** A death stays in the sentence for this time. */
const RECENT_DEATH = 15 * MINUTE;

/** The sentence names an instance without replies, or a member that disagrees, only after this time. */
const LONG_NO_REPLY = 10 * SECOND;
const LONG_DISAGREEMENT = 30 * SECOND;

function drawSentence(view) {
    const { fact, effect } = findSentence(view);
    return html`<h1 aria-live="polite"><span class="fact">${fact}</span> <span class="soft">${effect}</span></h1>`;
}

/** Returns the first sentence that applies: what happened as `fact`, what it means as `effect`. */
function findSentence(view) {
    const { cluster, instances, now } = view;
    return (
        noConnection(view) ??
        (view.query ? searchResult(view) : undefined) ??
        cutOff(view.report.self) ??
        findTrouble(cluster, instances, now) ??
        disagreement(view) ??
        rolloutProgress(view) ??
        allWell(view)
    );
}

function noConnection({ failedSince, failure, now }) {
    const age = now - failedSince;
    if (!(age >= 3 * SECOND)) {
        return undefined;
    }
    const step = age < 10 * SECOND ? SECOND : 10 * SECOND; // screen readers should not read a new age each second
    return {
        fact: `No reply from this node since ${clockWithSeconds(failedSince)}.`,
        effect: `${failure && `${failure} `}This page is ${duration(age - (age % step))} old.`,
    };
}

function cutOff({ failure, isolatedSince, unreached, address }) {
    if (failure) {
        return { fact: `${failure}.`, effect: 'It shows what it knew before.' };
    }
    if (isolatedSince) {
        return {
            fact: `This node has had no reply from any member since ${clock(Date.parse(isolatedSince))}.`,
            effect: 'It shows what it knew then.',
        };
    }
    return unreached
        ? {
              fact: `Other members cannot reach this node at ${address}.`,
              effect: 'They will consider it dead. Check its firewall and its advertised address.',
          }
        : undefined;
}

function findTrouble(cluster, instances, now) {
    const dead = instances.filter(it => STATES[it.state].isLost && now - it.since < RECENT_DEATH);
    const notReplying = instances.filter(it => STATES[it.state].isNotReplying && now - it.since >= LONG_NO_REPLY);
    return (
        lostServices(instances) ??
        lostHalf(instances) ??
        lostInstances(cluster, dead, ['died at', 'were lost, the last at'], Math.max) ??
        lostInstances(cluster, notReplying, ['has not replied since', 'have not replied since'], Math.min)
    );
}

/** Services that nobody can call, except those that are just starting. */
function lostServices(instances) {
    const lost = byService(instances.filter(it => it.port)).filter(
        ([, all]) => !callable(all).length && all.some(it => !STATES[it.state].isPlanned),
    );
    if (lost.length > 1) {
        const names = lost.map(([service]) => service);
        const list = names.length > 3 ? `${names.length} services` : listOf(names);
        return { fact: `${list} have no healthy instance.`, effect: 'Calls to them fail.' };
    }
    return lost
        .map(([service, all]) => {
            const since = Math.max(...all.map(it => it.since ?? 0));
            const time = since ? ` since ${clock(since)}` : '';
            return { fact: `${service} has had no healthy instance${time}.`, effect: 'Calls to it fail.' };
        })
        .at(0);
}

/** A service or zone that lost half of its instances, and at least two. */
function lostHalf(instances) {
    const zones = [...Map.groupBy(instances.filter(it => it.zone), it => `Zone ${it.zone}`)];
    const [name, all] =
        [...byService(instances), ...zones].find(([, all]) => countMissing(all) >= Math.max(2, all.length / 2)) ?? [];
    if (!name) {
        return undefined;
    }
    const since = Math.min(...all.filter(it => STATES[it.state].isLost).map(it => it.since));
    return {
        fact: `${name} has lost ${countMissing(all)} of ${all.length} instances since ${clock(since)}.`,
        effect: `Calls go to the other ${callable(all).length}.`,
    };
}

/** @param verbs what happened, for one instance and for several */
function lostInstances(cluster, lost, [verb, verbOfSeveral], pickTime) {
    if (!lost.length) {
        return undefined;
    }
    const time = clock(pickTime(...lost.map(it => it.since)));
    const [first] = lost;
    return {
        fact:
            lost.length === 1
                ? `${first.label} ${first.state === 'DOWN' ? 'has been unhealthy since' : verb} ${time}.`
                : `${lost.length} instances ${verbOfSeveral} ${time}.`,
        effect: whereCallsGo(cluster, lost),
    };
}

function whereCallsGo({ instances }, lost) {
    const [{ service }] = lost;
    if (lost.some(it => it.service !== service)) {
        return 'Calls go to the other instances of these services.';
    }
    const count = callable(instances.filter(it => it.service === service)).length;
    return `Calls go to the other ${count === 1 ? 'instance' : `${count} instances`} of ${service}.`;
}

function disagreement({ cluster, comparison, now }) {
    const others = cluster.others.filter(
        member => member.agrees === false && now - member.disagreesSince >= LONG_DISAGREEMENT,
    );
    if (!others.length) {
        return undefined;
    }
    const [{ name, disagreesSince }] = others;
    const total = comparison?.name === name && comparison.total;
    const about = total ? html`about <a href="#compare">${countOf(total, 'instance')}</a> ` : '';
    return {
        fact:
            others.length === 1
                ? html`${name} disagrees ${about}since ${clock(disagreesSince)}.`
                : `${others.length} members disagree with this node.`,
        effect: `The other ${countOf(cluster.live.length - others.length, 'member')} agree.`,
    };
}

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

function allWell({ cluster, layout }) {
    const fact = `${labelOf(cluster, cluster.self.name)} is here.`;
    const members = countOf(cluster.live.length, 'member');
    const doAgree = cluster.others.every(member => member.agrees);
    if (!cluster.others.length) {
        return { fact, effect: 'No other member found yet; this node keeps looking.' };
    }
    if (layout === 'few') {
        const effect = doAgree ? `All ${members} agree, and find each other by name.` : `It has found ${members}.`;
        return { fact, effect };
    }
    return {
        fact: doAgree ? `All ${members} agree.` : `${members} are here, and none disagrees.`,
        effect: 'Every service can be called.',
    };
}

function searchResult({ cluster, instances, query, now }) {
    if (!instances.length) {
        return nothingFound(cluster, query);
    }
    const [first] = instances;
    if (instances.length === 1) {
        const hasBeen = first.since || first.state === 'UP' ? 'has been' : 'is';
        return {
            fact:
                first.state === 'DEAD'
                    ? `${first.label} died at ${clock(first.since)}.`
                    : `${first.label} ${hasBeen} ${stateText(first, now)}.`,
            effect: '',
        };
    }
    const up = instances.filter(it => it.state === 'UP').length;
    const zone = query.match(/\bzone:(\S+)/)?.[1];
    const count = up === instances.length ? `All ${up}` : `${up} of ${instances.length}`;
    return {
        fact: `${count}${zone ? ` in zone ${zone}` : ''} are up.`,
        effect: findTrouble(cluster, instances, now)?.fact ?? '',
    };
}

function nothingFound(cluster, query) {
    const word = query.split(/\s+/).find(it => it && !it.includes(':'));
    if (!word) {
        return { fact: 'No instance matches.', effect: '' };
    }
    const similar = similarService(byService(cluster.instances).map(([service]) => service), word.toLowerCase());
    return {
        fact: `No service is called "${word}".`,
        effect: similar && html`Did you mean <button class="link" data-query=${similar}>${similar}</button>?`,
    };
}

/** Draws the counts, which are the legend and a filter. */
function drawCounts({ cluster, report, instances, query, layout }) {
    const counts = Map.groupBy(instances, it => it.state);
    const isFirstDay = cluster.isOnOneMachine && layout === 'few';
    const note = isFirstDay ? 'on this machine' : agreementText(cluster, report);
    return html`
        <p class="counts">
            ${Object.entries(STATES)
                .filter(([state]) => counts.has(state))
                .map(([state, { label, shape }]) => html`
                    <button key=${state} class="plain" data-fact=${stateFact(state)}
                        aria-pressed=${query.split(' ').includes(stateFact(state))}>
                        ${drawShape(shape)}<b>${counts.get(state).length.toLocaleString('en')}</b> ${label}
                    </button>`)}
            ${!query && html`<span class="soft">${note}</span>`}
        </p>`;
}

function agreementText({ live, others }, { self }) {
    const disagreeing = others.filter(member => member.agrees === false).length;
    if (disagreeing) {
        return `${countOf(disagreeing, 'member')} ${disagreeing === 1 ? 'disagrees' : 'disagree'}`;
    }
    const doAgree = !self.isolatedSince && others.every(member => member.agrees);
    return doAgree ? `All ${countOf(live.length, 'member')} agree` : '';
}
