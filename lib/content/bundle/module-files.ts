/** Resolves import paths to files. The bundler and `npm run import` share these rules, so that both find the same file. */
import { isEmbeddedFile } from "../mdx/attachments";
import { imageFile } from "../mdx/image";

const extensions = [".tsx", ".ts", ".jsx", ".js", ".mjs", ".cjs", ".json", ".mdx"];

/** Whether an import of this file gives its URL. */
export const isAsset = (file: string): boolean =>
  imageFile.test(file) || isEmbeddedFile(file) || /\.(?:woff2?|[ot]tf|eot)$/i.test(file);

/** Lists the files that an import of `place` can resolve to, in the order in which a bundler tries them. */
export function candidatesOf(place: string): string[] {
  const stem = place.replace(/\.jsx?$/, "");
  const indexes = extensions.map((extension) => `${place}/index${extension}`);
  return [place, ...extensions.map((extension) => stem + extension), ...indexes];
}
