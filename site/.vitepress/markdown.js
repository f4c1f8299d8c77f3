// Lets VitePress render the Markdown as GitHub does.
import { resolveLink } from './pages.js';

export function githubAnchor(heading) {
    return heading.toLowerCase().replace(/[^\w -]/g, '').replaceAll(' ', '-');
}

export function githubMarkdown(md) {
    const { fence, html_block: html, link_open: link } = md.renderer.rules;

    md.renderer.rules.link_open = (tokens, index, options, env, self) => {
        const href = tokens[index].attrGet('href');
        if (env.relativePath && !/^(#|\w+:)/.test(href)) {
            tokens[index].attrSet('href', resolveLink(env.relativePath, href));
        }
        return link(tokens, index, options, env, self);
    };

    md.renderer.rules.fence = (tokens, index, ...rest) =>
        tokens[index].info === 'mermaid' ? `<Diagram source="${encodeURIComponent(tokens[index].content)}" />` : fence(tokens, index, ...rest);

    // A picture element follows the operating system, whereas the site has a switch of its own.
    md.renderer.rules.html_block = (...all) =>
        html(...all).replace(
            /<picture>.*?srcset="(.*?)".*?src="(.*?)" (alt=".*?").*?<\/picture>/s,
            '<p><img class="only-dark" src="./$1" $3><img class="only-light" src="./$2" $3></p>',
        );
}
