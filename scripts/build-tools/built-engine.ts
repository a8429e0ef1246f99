import path from "node:path";
import { digest } from "@/lib/files";
import type { Sandbox } from "@/lib/grader/engine/engine";
import { EngineThread } from "@/lib/grader/engine/thread";
import { root } from "./project";

let thread: EngineThread | undefined;

/** Returns a bundle's sandbox, in the engine that the build put beside the grader. */
export async function builtEngine(bundle: string): Promise<Sandbox> {
  thread ??= new EngineThread(path.join(root, "build", "grader"));
  return thread.sandboxFor(digest(bundle), bundle);
}
