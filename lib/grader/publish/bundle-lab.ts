import { build, type Plugin } from "esbuild";

/**
 * Bundles the harness, the kernel and a lab's tests into one script. Evaluating it turns a fresh
 * realm into a sandbox, and its value is the GuestApi (harness/protocol.ts).
 * @param hidden the hidden tests. Only a bundle without them may be sent to a browser.
 * @param api whether to include the exports of `@reconcile/api` for student code
 */
export async function bundleLab(options: {
  root: string;
  tests: string;
  hidden?: string;
  api: boolean;
  plugins?: Plugin[];
}): Promise<{ code: string; inputs: string[] }> {
  const { root, tests, hidden, api, plugins = [] } = options;
  const entry = [
    `import { boot } from "./lib/grader/harness/boot.ts";`,
    `import visible from ${JSON.stringify(tests)};`,
    hidden ? `import hidden from ${JSON.stringify(hidden)};` : "const hidden = undefined;",
    api ? `import * as values from "./labs/api/index.ts";` : "const values = undefined;",
    "export const api = boot(visible, hidden, values);",
  ].join("\n");
  const result = await build({
    stdin: { contents: entry, resolveDir: root, sourcefile: "entry.ts", loader: "ts" },
    absWorkingDir: root,
    bundle: true,
    write: false,
    metafile: true,
    format: "iife",
    globalName: "lab",
    target: "es2022",
    charset: "utf8",
    minifyWhitespace: true,
    // No minifySyntax: it turns `if (a) b()` into `a && b()`, which is slower in QuickJS.
    legalComments: "none",
    logLevel: "silent",
    plugins,
  });
  const code = result.outputFiles[0]?.text ?? "";
  return {
    code: `(function(){"use strict";${code};return lab.api})()\n`,
    inputs: Object.keys(result.metafile.inputs).filter((path) => path !== "entry.ts"),
  };
}
