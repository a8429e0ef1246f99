/** A course's `content/mdx-components.tsx` gives components to all its MDX texts, as it does in Next. */
import type { ContentFiles } from "../files/files";
import { parseMdx } from "../mdx/tree";
import type { Definitions } from "./syntax-tree";

/** A text that uses one of the components has all of them in this variable. */
export const sharedName = "_shared";

export async function findSharedFile(files: ContentFiles): Promise<string | undefined> {
  const candidates = await files.list("content", 1);
  return candidates.find((file) => /^content\/mdx-components\.[jt]sx?$/.test(file));
}

export function createSharedDefinitions(file: string): Definitions[] {
  const source = [
    `import { useMDXComponents as _useComponents } from ${JSON.stringify(`@/${file}`)};`,
    `export const ${sharedName} = _useComponents({});`,
  ];
  return parseMdx(source.join(" ")).children as Definitions[];
}
