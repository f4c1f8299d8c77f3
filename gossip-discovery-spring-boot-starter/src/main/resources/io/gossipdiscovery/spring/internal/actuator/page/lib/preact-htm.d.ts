/* What the page uses of preact-htm.js. That file is not a module: it defines one global name. */

/** Elements that preact can put into the document. */
interface Drawing {
    readonly props: unknown;
}

declare const htmPreact: {
    html(parts: TemplateStringsArray, ...values: unknown[]): Drawing;
    render(drawing: Drawing, parent: Element): void;
};
