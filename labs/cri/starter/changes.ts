import type { FileTree, TarEntry } from "@reconcile/api";
import { join, split } from "./files";

/** Stage 3. Returns the layer that turns `lower` into `upper`, sorted by path. */
export function changesBetween(lower: FileTree, upper: FileTree): TarEntry[] {
  throw new Error("not written yet: changesBetween");
}
