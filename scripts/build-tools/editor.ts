/** Publishes Monaco under its version, so that browsers can cache it indefinitely. */
import { readdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import { copyTree } from "./copy-tree";
import { root } from "../launcher/root.mjs";
import { keepOnly } from "./publish-labs";

const packageFile = (file: string) => path.join(root, "node_modules", file);
const read = (file: string) => readFileSync(packageFile(file), "utf8");

const { version } = JSON.parse(read("monaco-editor/package.json")) as { version: string };
const published = path.join(root, "public", "_reconcile", "monaco");
const vs = path.join(published, version, "vs");
keepOnly(published, [version]);
copyTree(packageFile("monaco-editor/min/vs"), vs);

// Monaco starts its workers from assets/, and language/ has second copies. We edit only TypeScript.
rmSync(path.join(vs, "language"), { recursive: true });
for (const name of readdirSync(path.join(vs, "assets")))
  if (/^(css|html|json)\.worker-/.test(name)) rmSync(path.join(vs, "assets", name));
keepOnly(path.join(vs, "nls", "lang"), ["zh-cn.js"]);

// Some of TypeScript's Chinese messages call an argument by its name in mathematics.
const messages = read("typescript/lib/zh-cn/diagnosticMessages.generated.json")
  .trim()
  .replaceAll("自变量", "参数");
// Monaco's TypeScript worker loads this script as its `customWorkerPath`.
writeFileAtomic(
  path.join(vs, "typescript-zh.js"),
  `self.customTSWorkerFactory = (Worker) => class extends Worker {
  getLocalizedDiagnosticMessages() { return ${messages}; }
};
`,
);
