import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";

/** A script for Monaco's TypeScript worker (its `customWorkerPath`) that gives it TypeScript's own Chinese messages. */
export function writeEditorMessages(folder: string): void {
  const messages = readFileSync(
    createRequire(import.meta.url).resolve(
      "typescript/lib/zh-cn/diagnosticMessages.generated.json",
    ),
    "utf8",
  );
  // Some of them call an argument by its name in mathematics.
  const mended = messages.trim().replaceAll("自变量", "参数");
  writeFileSync(
    path.join(folder, "typescript-zh.js"),
    `self.customTSWorkerFactory = (Worker) => class extends Worker {
  getLocalizedDiagnosticMessages() { return ${mended}; }
};
`,
  );
}
