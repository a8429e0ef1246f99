import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { buffer, text } from "node:stream/consumers";
import { bundle } from "@/lib/config/bundle.mjs";
import { digest, readBytes, writeFileAtomic } from "../../files";

/**
 * Returns the WebAssembly code for loadQuickJs: the package's QuickJS with step counting added
 * (engine/transform.ts). That takes several seconds, so the result is cached in build/engine.
 */
export async function engineCode(root: string): Promise<Uint8Array<ArrayBuffer>> {
  const original = readFileSync(path.join(root, "node_modules/quickjs-wasi/quickjs.wasm"));
  const { version } = JSON.parse(
    readFileSync(path.join(root, "node_modules/binaryen/package.json"), "utf8"),
  ) as { version: string };
  const script = await transformScript(root);
  const cacheFile = path.join(root, "build", "engine", `${digest(original, version, script)}.wasm`);
  const cachedCode = readBytes(cacheFile);
  if (cachedCode !== undefined) return cachedCode;
  const code = await transform(root, script, original);
  writeFileAtomic(cacheFile, code);
  return code;
}

/** Bundles engine/transform.ts with everything that it imports, so that the cache key covers it all. */
async function transformScript(root: string): Promise<string> {
  const { outputFiles } = await bundle({
    entryPoints: [path.join(root, "lib/grader/publish/engine/transform.ts")],
    bundle: true,
    write: false,
    platform: "node",
    format: "esm",
    packages: "external",
    // Drops comments, including the bundler's own, which hold paths.
    minifyWhitespace: true,
    logLevel: "silent",
  });
  return outputFiles[0]?.text ?? "";
}

/** Runs the script in plain Node: tsx would spend most of the time on reading binaryen's 15 MB. */
async function transform(
  root: string,
  script: string,
  original: Uint8Array,
): Promise<Uint8Array<ArrayBuffer>> {
  const child = spawn(
    process.execPath,
    // Optimizing binaryen would take longer than its work.
    ["--liftoff-only", "--input-type=module", "--eval", script],
    { cwd: root, stdio: "pipe" },
  );
  child.stdin.end(original);
  const ended = new Promise<number | null>((resolve, reject) => {
    child.once("error", reject);
    child.once("close", resolve);
  });
  const [code, errors, status] = await Promise.all([
    buffer(child.stdout),
    text(child.stderr),
    ended,
  ]);
  if (status !== 0) throw new Error(`The grading engine could not be built:\n${errors}`);
  return new Uint8Array(code);
}
