/* The section "Sites". Imports have no tiles, because they do not run here. */

import { drainText, importText, linksText, SITE_STATES, siteStateText, warningsOf } from '../facts/sites.js';
import { countOf } from '../facts/text.js';
import { drawShape, html } from '../lib/draw.js';

/** @import { ImportDescriptor, SiteDescriptor } from '../endpoint.js' */
/** @import { Sentence, View } from '../types.js' */

/** Lines for imported services in the whole section. Each site gets at least one, and the search finds the others. */
const MAX_IMPORT_LINES = 12;

/** @param {View} view */
export function drawSites({ cluster, sites, now }) {
    const lines = Math.ceil(MAX_IMPORT_LINES / sites.length);
    return sites.length > 0 && html`
        <section aria-labelledby="sites">
            <h2 id="sites">Sites <small>this is ${cluster.home}</small></h2>
            ${drawDrain('This site', cluster.homeWeight)}
            <ul class="rows sites">${sites.map(site => drawSite(site, lines, now))}</ul>
        </section>`;
}

/**
 * @param {SiteDescriptor} site
 * @param {number} lines
 * @param {number} now
 */
function drawSite(site, lines, now) {
    const { name, state, imports } = site;
    const instances = imports.reduce((sum, it) => sum + it.instances, 0);
    const shown = [...imports].sort((a, b) => urgency(a) - urgency(b)).slice(0, lines);
    return html`
        <li key=${name}>
            <span class="what">
                ${drawShape(SITE_STATES[state].shape)}<button class="plain" data-query=${name}>${name}</button>
            </span>
            <div class="why">
                <p>${siteStateText(site, now)} <span class="soft">${linksText(site)}</span></p>
                ${drawDrain(name, site.weight)}
                ${warningsOf(site).map(text => html`<p class="warning">${drawShape('suspect')}<span>${text}</span></p>`)}
                ${shown.map(it => html`
                    <p key=${it.name} class="import"><b>${it.name}</b> <span class="soft">${importText(it, site)}</span></p>`)}
                ${shown.length < imports.length && html`
                    <p class="import soft">${countOf(imports.length - shown.length, 'more service')}. The search finds them.</p>`}
            </div>
            <span class="who">
                ${imports.length ? `${countOf(imports.length, 'service')}, ${countOf(instances, 'instance')}` : 'no imports'}
            </span>
        </li>`;
}

/**
 * @param {string} subject
 * @param {number} weight
 */
function drawDrain(subject, weight) {
    const text = drainText(subject, weight);
    return text && html`<p class="warning">${drawShape('draining')}<span>${text}</span></p>`;
}

/**
 * Returns the sort rank of an imported service: those with problems first, then those that take failover calls.
 *
 * @param {ImportDescriptor} imports
 */
function urgency({ failover, instances, leftOut }) {
    if (Object.keys(leftOut).some(reason => reason !== 'STANDBY')) {
        return 0;
    }
    return failover && leftOut.STANDBY !== instances ? 1 : 2;
}

/**
 * Returns the sentence for a search that has found only sites or imports.
 *
 * @param {View} view
 * @returns {Sentence | undefined}
 */
export function foundSitesSentence({ sites, query }) {
    if (!sites.length) {
        return undefined;
    }
    const [{ name, state }] = sites;
    const found = countOf(sites.flatMap(site => site.imports).length, 'imported service');
    const fact = query.trim() === name ? `Site ${name} is ${SITE_STATES[state].label}.` : `Found ${found}.`;
    return { fact, effect: '' };
}
