import { readFileSync } from "node:fs";
import path from "node:path";
import { loadQuickJs } from "@/lib/grader/engine/quickjs";
import { root } from "./project";

/** Loads the engine that the build put beside the grader. */
export function builtEngine(): ReturnType<typeof loadQuickJs> {
  return loadQuickJs(new Uint8Array(readFileSync(path.join(root, "build/grader/quickjs.wasm"))));
}
