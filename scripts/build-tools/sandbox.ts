/**
 * Builds the browser's sandbox: its page and policy (build/sandbox/index.json), the scripts of its workers, and the bundles of
 * the exercises and the labs (public/_reconcile/…), each under a digest of its content. Needs build/labs (scripts/build-tools/labs.ts).
 */
import path from "node:path";
import { fileURLToPath } from "node:url";
import type { SandboxIndex } from "@/lib/grader/browser/assets.server";
import { sandboxPage } from "@/lib/grader/browser/frame/page";
import { bundleExercises } from "@/lib/grader/publish/exercises";
import { digest, writeFileAtomic } from "@/lib/files";
import { root } from "../launcher/root.mjs";
import { bundleScript, bundleTypeScript } from "./browser-script";
import { keepOnly, publishLabs } from "./publish-labs";

/** @param keepOld whether to leave earlier versions where they are, for pages that are open */
export async function buildSandbox({ keepOld = false } = {}): Promise<void> {
  const [frame, compiler, runner, typescript] = await Promise.all([
    bundleScript("./lib/grader/browser/frame/frame.ts"),
    bundleScript("./lib/grader/browser/frame/compiler.worker.ts"),
    bundleScript("./lib/grader/browser/frame/runner.worker.ts"),
    bundleTypeScript(),
  ]);
  const { html, policy } = sandboxPage(frame);
  const exercises = await bundleExercises(root);
  const version = digest(html, policy, typescript, compiler, runner, JSON.stringify(exercises.lab));

  const published = path.join(root, "public", "_reconcile", "sandbox");
  writeFileAtomic(path.join(published, version, "typescript.js"), typescript);
  writeFileAtomic(path.join(published, version, "compiler.js"), compiler);
  writeFileAtomic(path.join(published, version, "runner.js"), runner);
  writeFileAtomic(path.join(published, version, "exercises.js"), exercises.code);
  writeFileAtomic(path.join(published, version, "exercises.json"), JSON.stringify(exercises.lab));
  const index: SandboxIndex = { version, html, policy };
  writeFileAtomic(path.join(root, "build", "sandbox", "index.json"), JSON.stringify(index));
  if (!keepOld) keepOnly(published, [version]);
  publishLabs(root, { keepOld });
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await buildSandbox();
