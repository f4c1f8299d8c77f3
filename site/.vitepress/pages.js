// Finds the files of the repository that make up the site.
import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
const read = (file) => readFileSync(file, 'utf8');
const filesIn = (directory, ending) => readdirSync(directory, { recursive: true }).filter((it) => it.endsWith(ending)).sort();

const pages = [...readdirSync(root).filter((it) => it.endsWith('.md')), ...filesIn(join(root, 'docs'), '.md').map((it) => `docs/${it}`)];
const pageName = (file) => file.replace(/README\.md$/, 'index.md');

export const decisions = pages.filter((it) => it.startsWith('docs/decisions/'));

/** GitHub Actions sets these variables. Elsewhere, links to source files lead to the local files. */
const { GITHUB_SERVER_URL, GITHUB_REPOSITORY, GITHUB_REF_NAME } = process.env;
export const repositoryUrl = GITHUB_REPOSITORY && `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}`;

/** The modules whose Javadoc `./dev site` has written. */
export const javadoc = [...readdirSync(root), ...readdirSync(join(root, 'extensions')).map((it) => `extensions/${it}`)]
    .map((module) => ({ name: basename(module).replace('gossip-discovery-', ''), directory: join(root, module, 'target/reports/apidocs') }))
    .filter((it) => existsSync(join(it.directory, 'index.html')));

/** Returns the entry of the sidebar for a file, with its first heading as the text. */
export function link(file) {
    return { text: read(join(root, file)).match(/^# (.*)/m)[1], link: `/${file.replace(/\.md$/, '')}` };
}

/** Copies the pages and their images below this directory, where they can import Vue. Returns their new place. */
export function copyPages(sidebar) {
    const filesOf = (entry) => entry.items?.flatMap(filesOf) ?? [`${entry.link.slice(1)}.md`];
    const listed = sidebar.flatMap(filesOf);
    const missing = pages.filter((it) => !listed.includes(it) && !it.endsWith('README.md'));
    if (missing.length > 0) {
        throw new Error(`Add ${missing.join(', ')} to the sidebar in site/.vitepress/config.js`);
    }
    const target = join(root, 'site/target/pages');
    rmSync(target, { recursive: true, force: true });
    [...pages, 'docs/images'].forEach((it) => cpSync(join(root, it), join(target, pageName(it)), { recursive: true }));
    return target;
}

/** Returns where a relative link on a page leads on the site: to another page, or to a source file. */
export function resolveLink(page, href) {
    const [path, anchor] = href.split('#');
    const file = posix.join(posix.dirname(page), path);
    const suffix = anchor ? `#${anchor}` : '';
    if (pages.includes(file)) {
        return `/${pageName(file)}${suffix}`;
    }
    if (!existsSync(join(root, file))) {
        throw new Error(`${page} has a dead link to ${href}`);
    }
    return (repositoryUrl ? `${repositoryUrl}/blob/${GITHUB_REF_NAME}/${file}` : pathToFileURL(join(root, file))) + suffix;
}

/** Fails if a link names a heading that does not exist. VitePress itself checks only the pages. */
export function checkAnchors(outDir, base) {
    const built = new Map(filesIn(outDir, '.html').map((it) => [it, read(join(outDir, it))]));
    for (const [page, html] of built) {
        for (const [, path, anchor] of html.matchAll(/ href="(\/[^"#]*)?#([^"]+)"/g)) {
            const target = path ? path.slice(base.length).replace(/(^|\/)$/, '$1index.html') : page;
            if (!built.get(target)?.includes(` id="${anchor}"`)) {
                throw new Error(`${page} has a dead link to ${target}#${anchor}`);
            }
        }
    }
}

export function copyJavadoc(outDir) {
    if (javadoc.length === 0) {
        throw new Error('There is no Javadoc. Build the site with ./dev site');
    }
    javadoc.forEach(({ name, directory }) => cpSync(directory, join(outDir, 'api', name), { recursive: true }));
}
