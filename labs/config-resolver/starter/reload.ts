import { resolve } from "./resolve";
import type { Problem, Server, Sources } from "./settings";

/**
 * Stage 5. Resolves the sources and applies the resulting configuration to the server, completely
 * or not at all. Returns all errors and warnings.
 */
export function reload(server: Server, sources: Sources): readonly Problem[] {
  throw new Error("not written yet: reload");
}
