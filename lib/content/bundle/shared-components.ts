/** A course's `content/mdx-components.tsx` gives components to all its MDX texts, as it does in Next. */
import type { ContentFiles } from "../files/files";
import { parseMdx } from "../mdx/tree";
import type { Definitions } from "../mdx/javascript";

/** A text that uses one of the components has all of them in this variable. */
export const sharedName = "_shared";

/** The first of these files that exists is used. */
export const sharedComponentFiles: readonly string[] = ["tsx", "ts", "jsx", "js"].map(
  (extension) => `content/mdx-components.${extension}`,
);

export async function findSharedFile(files: ContentFiles): Promise<string | undefined> {
  const existing = await files.list("content", 1);
  return sharedComponentFiles.find((file) => existing.includes(file));
}

export function createSharedDefinitions(file: string): Definitions[] {
  const source = [
    `import { useMDXComponents as _useComponents } from ${JSON.stringify(`@/${file}`)};`,
    `export const ${sharedName} = _useComponents({});`,
  ];
  return parseMdx(source.join(" ")).children as Definitions[];
}
