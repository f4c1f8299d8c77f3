/* What the page uses of preact.js and htm.js. These files are not modules: each defines one global name. */

/** Elements that preact can put into the document. */
interface Drawing {
    readonly props: unknown;
}

declare function htm(this: typeof preact.h, parts: TemplateStringsArray, ...values: unknown[]): Drawing;

declare const preact: {
    h(type: string, props: object | null, ...children: unknown[]): Drawing;
    render(drawing: Drawing, parent: Element): void;
};
