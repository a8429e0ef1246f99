import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { buffer, text } from "node:stream/consumers";
import { build } from "esbuild";
import { engineName } from "../engine/name";
import { digest, readBytes, writeWhole } from "./files";

/**
 * The engine's code, for loadQuickJs: QuickJS as its package has it, made faster and with its own loops counted
 * (engine/make.ts). It takes some seconds and is kept in build/engine.
 */
export async function engineCode(root: string): Promise<Uint8Array<ArrayBuffer>> {
  const original = readFileSync(path.join(root, "node_modules/quickjs-wasi/quickjs.wasm"));
  const { version } = JSON.parse(
    readFileSync(path.join(root, "node_modules/binaryen/package.json"), "utf8"),
  ) as { version: string };
  const kept = path.join(root, "build", "engine", `${digest(original, version, engineName)}.wasm`);
  const known = readBytes(kept);
  if (known !== undefined) return known;
  const code = await make(root, original);
  writeWhole(kept, code);
  return code;
}

/** A plain Node does it: tsx would spend longer on reading binaryen's 15 MB of script than binaryen on its work. */
async function make(root: string, original: Uint8Array): Promise<Uint8Array<ArrayBuffer>> {
  const { outputFiles } = await build({
    entryPoints: [path.join(import.meta.dirname, "engine", "make.ts")],
    bundle: true,
    write: false,
    platform: "node",
    format: "esm",
    packages: "external",
    logLevel: "silent",
  });
  const maker = spawn(
    process.execPath,
    // Optimizing binaryen would take longer than its work.
    ["--liftoff-only", "--input-type=module", "--eval", outputFiles[0]?.text ?? ""],
    { cwd: root, stdio: "pipe" },
  );
  maker.stdin.end(original);
  const ended = new Promise<number | null>((resolve, reject) => {
    maker.once("error", reject);
    maker.once("close", resolve);
  });
  const [code, said, status] = await Promise.all([buffer(maker.stdout), text(maker.stderr), ended]);
  if (status !== 0) throw new Error(`The engine's code could not be made:\n${said}`);
  return new Uint8Array(code);
}
