import { defineConfig } from 'vitepress';
import { githubMarkdown, githubAnchor } from './markdown.js';
import { checkAnchors, copyJavadoc, copyPages, decisions, javadoc, link, repositoryUrl } from './pages.js';

const part = (text, folder, ...names) => ({ text, items: names.map((name) => link(`docs/${folder}/${name}.md`)) });

const guide = part('Guide', 'guide', 'start', 'switch', 'calling-services', 'configure', 'production', 'kubernetes', 'operate', 'troubleshooting', 'how-it-works');
const reference = part('Reference', 'reference', 'properties', 'monitoring', 'starter');
const extensions = part('Extensions', 'extensions', 'calls', 'grpc', 'events', 'migration', 'other-languages', 'spring-boot-admin', 'plain-java');
const internals = part('Internals', 'internals', 'protocol', 'wire-format', 'guarantees', 'benchmarks', 'glossary');
internals.items.push(...['ARCHITECTURE.md', 'CONTRIBUTING.md', 'RELEASING.md'].map(link), { text: 'Decisions', collapsed: true, items: decisions.map(link) });

const sidebar = [
    { items: [{ text: 'Overview', link: '/' }, link('CHANGELOG.md'), link('SECURITY.md')] },
    guide,
    reference,
    extensions,
    { ...internals, collapsed: true },
];

export default defineConfig({
    title: 'gossip-discovery',
    description: 'Service discovery for Spring Boot with no server to run',
    base: process.env.SITE_BASE ?? '/',
    srcDir: copyPages(sidebar),
    outDir: 'target/site',
    cacheDir: 'target/cache',
    ignoreDeadLinks: 'localhostLinks', // these lead to the reader's own applications
    markdown: {
        anchor: { slugify: githubAnchor },
        attrs: { disable: true }, // it would remove text such as {service}
        config: githubMarkdown,
    },
    themeConfig: {
        nav: [
            ...[guide, reference, extensions, internals].map(({ text, items }) => ({ text, link: items[0].link })),
            { text: 'Javadoc', items: javadoc.map(({ name }) => ({ text: name, link: `/api/${name}/index.html`, target: '_self' })) },
        ],
        sidebar,
        outline: [2, 3],
        search: { provider: 'local' },
        socialLinks: repositoryUrl ? [{ icon: 'github', link: repositoryUrl }] : [],
    },
    buildEnd({ outDir, site }) {
        checkAnchors(outDir, site.base);
        copyJavadoc(outDir);
    },
});
