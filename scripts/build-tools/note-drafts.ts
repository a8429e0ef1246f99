import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import { builtWithDrafts } from "../launcher/root.mjs";
import { findDrafts } from "../shared/course/find-drafts";
import { forgetSteps } from "./run-steps";

/** Call this before building labs or lessons. The step "server" takes the note away. */
export function noteDrafts(root: string): void {
  if (findDrafts(root).length === 0) return;
  forgetSteps(root, ["server"]);
  writeFileAtomic(path.join(root, builtWithDrafts), "");
}
