import { existsSync } from "node:fs";
import path from "node:path";

/** The folder with the cases, which are not in this repository. */
export function dataFolder(root: string): string {
  return path.resolve(root, process.env.VECTORS_DIR || "../shared/vectors");
}

/** A VECTORS_DIR that names no folder counts too, so that the mistake is reported. */
export function expectsData(root: string): boolean {
  return Boolean(process.env.VECTORS_DIR) || existsSync(dataFolder(root));
}
