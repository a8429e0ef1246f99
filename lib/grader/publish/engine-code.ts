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
  const cached = path.join(root, "build", "engine", `${digest(original, version, script)}.wasm`);
  const known = readBytes(cached);
  if (known !== undefined) return known;
  const code = await transform(root, script, original);
  writeFileAtomic(cached, code);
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
  const maker = spawn(
    process.execPath,
    // Optimizing binaryen would take longer than its work.
    ["--liftoff-only", "--input-type=module", "--eval", script],
    { cwd: root, stdio: "pipe" },
  );
  maker.stdin.end(original);
  const ended = new Promise<number | null>((resolve, reject) => {
    maker.once("error", reject);
    maker.once("close", resolve);
  });
  const [code, errors, status] = await Promise.all([
    buffer(maker.stdout),
    text(maker.stderr),
    ended,
  ]);
  if (status !== 0) throw new Error(`The grading engine could not be built:\n${errors}`);
  return new Uint8Array(code);
}
