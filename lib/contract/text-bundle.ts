/** The bundled JavaScript of an MDX text. The build, the server and the browser all run it. */

/** The URL path of published bundles. Each file is in a folder that is named after its content. */
export const bundlesFolder = "/_reconcile/components";

export interface TextBundle {
  /** Is absent if the text has no island. */
  readonly script?: { readonly url: string; readonly code: string };
  /** The URL path of the imported CSS. */
  readonly styles?: string;
  /** The text's default export. */
  readonly layout?: IslandPlace;
}

/** An island is a part of a text that needs JavaScript in the browser. */
export interface IslandPlace {
  /** The indexes that lead from the text to the island's value, with dots between them. */
  readonly path: string;
  /** Is set if the server cannot render it. */
  readonly browserOnly?: boolean;
}

/** The modules that a bundle takes from its host, so that a page has one React. */
export interface HostModules {
  readonly React: unknown;
  readonly ReactDOM: unknown;
  readonly ReactDOMClient: unknown;
  readonly _jsx_runtime: unknown;
  readonly _lesson: { useLocale(): string; siteUrl(path: string): string };
}

export type Props = Readonly<Record<string, unknown>>;

/** Evaluates one expression or element of a text. An element gets the given children. */
export type Piece = (children: unknown) => unknown;

/** The default export of a bundled `.mdx` or `.md` file. */
export interface BundledText {
  readonly textFile: string;
  getPieces(props: Props, findComponent: (name: string) => unknown): readonly Piece[];
}

export interface TextElement {
  readonly type: BundledText;
  readonly props: Props;
}

declare global {
  /** Each script adds itself under the name of its folder. */
  var reconcileBundles: Record<string, (host: HostModules) => { text: BundledText }> | undefined;
}

export const getBundleId = (url: string): string => url.split("/").at(-2) ?? "";

export function isTextElement(value: unknown): value is TextElement {
  return (value as Partial<TextElement> | undefined)?.type?.textFile !== undefined;
}

/** Stands for a component that the text does not define. The build replaces it with the real one. */
function createPlaceholder(builtInName: string): unknown {
  function Placeholder(): never {
    throw new Error(
      `<${builtInName}> is not defined here. A built-in component can be a child of yours, but cannot be in a property or a function`,
    );
  }
  return Object.assign(Placeholder, { builtInName });
}

export function getPieces({ type, props }: TextElement): readonly Piece[] {
  const components = props.components as Props | undefined;
  return type.getPieces(props, (name) => components?.[name] ?? createPlaceholder(name));
}

/** Follows a path through texts' pieces, arrays' items and elements' children. */
export function findValue(text: BundledText, path: string): unknown {
  let value: unknown = { type: text, props: {} };
  for (const index of path.split(".").map(Number)) {
    if (isTextElement(value)) value = getPieces(value)[index]!([]);
    else if (Array.isArray(value)) value = value[index];
    else value = (value as { props: Props }).props.children;
  }
  return value;
}
