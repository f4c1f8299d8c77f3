import { defineConfig } from 'vitepress';
import { githubMarkdown, githubAnchor } from './markdown.js';
import { checkAnchors, copyJavadoc, copyPages, decisions, javadoc, link, repositoryUrl } from './pages.js';

const guides = (...names) => names.map((name) => link(`docs/guide/${name}.md`));
const references = (...names) => names.map((name) => link(`docs/reference/${name}.md`));

const sidebar = [
    { text: 'Begin', items: [{ text: 'Overview', link: '/' }, ...guides('start', 'kubernetes', 'migrate', 'how-it-works', 'glossary')] },
    { text: 'Develop', items: guides('calling-services', 'calls', 'configure', 'test', 'events', 'grpc', 'plain-java') },
    { text: 'Run', items: guides('deploy', 'release', 'secure', 'operate', 'command-line', 'troubleshooting', 'upgrade', 'other-languages') },
    {
        text: 'Reference',
        items: references('properties', 'starter', 'monitoring', 'command-line', 'guarantees', 'limits', 'benchmarks', 'security', 'migration', 'bridge', 'protocol', 'wire-format'),
    },
    { text: 'Project', items: ['CHANGELOG', 'SECURITY', 'ARCHITECTURE', 'CONTRIBUTING', 'RELEASING'].map((name) => link(`${name}.md`)) },
    { text: 'Decisions', collapsed: true, items: decisions.map(link) },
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
            { text: 'Guides', link: '/docs/guide/' },
            { text: 'Properties', link: '/docs/reference/properties' },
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
