/** The bundled JavaScript of an MDX text. The build, the server and the browser all run it. */

/** The URL path of published bundles. Each file is in a folder that is named after its content. */
export const bundlesFolder = "/_reconcile/components";

/** Marks an element whose URL comes from a course's component. A dead one does not stop an export. */
export const authorsUrlAttribute = "data-authors-url";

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
  /** The island's key in its script: the indexes that lead from the text to its value. */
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
  readonly _createPlaceholder: typeof createPlaceholder;
}

export type Props = Readonly<Record<string, unknown>>;

/** The export of a published script: a function for each island, by its path. */
export type IslandValues = Readonly<Record<string, () => unknown>>;

declare global {
  /** Each script adds itself under the name of its folder. */
  var reconcileBundles: Record<string, (host: HostModules) => IslandValues> | undefined;
}

export const getBundleId = (url: string): string => url.split("/").at(-2) ?? "";

/** Stands for a component that the text does not define. The build replaces it with the real one. */
export function createPlaceholder(builtInName: string): unknown {
  function Placeholder(): never {
    throw new Error(
      `<${builtInName}> is not defined here. A built-in component can be a child of yours, but cannot be in a property or a function`,
    );
  }
  return Object.assign(Placeholder, { builtInName });
}
