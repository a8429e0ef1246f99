import path from "node:path";
import type { Metafile, Plugin } from "esbuild";
import { bundle } from "@/lib/config/bundle.mjs";
import type { LabFile } from "../../contract/lab";
import type { TestBody, TestLine, TestSources } from "../../contract/test-sources";
import { createBorrowedPlugin, isBorrowed } from "./borrowed";

export interface LabBundle {
  readonly code: string;
  /** The code as it counts for a version. */
  readonly versioned: string;
  /** The bundled files, relative to the root. */
  readonly inputs: readonly string[];
  /** The files that each of those imports. */
  readonly imports: Metafile["inputs"];
  /** The source map's JSON, or "" if none was asked for. */
  readonly map: string;
}

/** The lines of a Vitest lab's tests that are marked in these ways. `check` points them out. */
export type MarkedTests = Readonly<Record<"skip" | "todo", readonly TestLine[]>>;

export interface TestBundles extends Pick<TestSources, "declarations"> {
  readonly visible: LabBundle;
  /** Undefined if the lab has no hidden tests. */
  readonly full: LabBundle | undefined;
  /** The files in which the tests are declared, by their paths in the lab's folder. */
  readonly entries: readonly { readonly name: string; readonly hidden: boolean }[];
  readonly marked?: MarkedTests;
  /** A Vitest lab's test files and their helpers, by their paths in its folder. */
  readonly testFiles?: readonly string[];
  /** The student's files, with the stages that a Vitest lab's imports give them. */
  readonly files?: readonly LabFile[];
  /** Whether a Vitest lab's tests use the simulation kernel. */
  readonly simulates?: boolean;
  /** The functions of the visible tests, by their sites. */
  readonly bodies: ReadonlyMap<string, TestBody>;
  /** A Vitest lab's sites, by the test's id. Any other bundle describes its own. */
  readonly sites?: Readonly<Record<string, string | undefined>>;
  /** Whether a Vitest lab's hidden tests compare the student's code with the reference. */
  readonly comparesWithReference?: boolean;
  readonly hiddenTitles?: Readonly<Record<string, string>>;
}

interface BundleOptions {
  readonly root: string;
  /** The lab's folder. With it, the solutions of other labs are minified. */
  readonly folder?: string;
  readonly tests: string;
  /** The hidden tests. Only a bundle without them may be sent to a browser. */
  readonly hidden?: string;
  readonly sourcemap?: boolean;
  readonly plugins?: Plugin[];
}

/** esbuild labels modules with their paths, and the way to a package depends on the folder in which a course is built. */
const withoutPackageFolders = (code: string): string =>
  code.replace(/(__(?:commonJS|esm)\(\{(?:async ?)?")[^"]*?(?=node_modules\/)/g, "$1");

/**
 * Bundles the harness, the kernel, the API and a lab's tests into one script. Evaluating it turns a
 * fresh realm into a sandbox, and its value is the GuestApi (harness/protocol.ts).
 */
export async function bundleLab(options: BundleOptions): Promise<LabBundle> {
  const { root, folder, plugins = [] } = options;
  const plain = await bundleOnce(options);
  if (!folder || !plain.inputs.some((file) => isBorrowed(folder, path.resolve(root, file))))
    return plain;

  // Other local names change no verdict, so they make no new version.
  const minifying = { ...options, plugins: [createBorrowedPlugin(folder), ...plugins] };
  return { ...(await bundleOnce(minifying)), versioned: plain.versioned };
}

async function bundleOnce(options: BundleOptions): Promise<LabBundle> {
  const { root, tests, hidden, sourcemap = false, plugins = [] } = options;

  const entry = [
    `import { boot } from "./lib/grader/harness/boot.ts";`,
    `import visible from ${JSON.stringify(tests)};`,
    hidden ? `import hidden from ${JSON.stringify(hidden)};` : "const hidden = undefined;",
    `import * as values from "./labs/api/index.ts";`,
    `export const api = boot(visible, hidden, values);`,
  ].join("\n");

  const result = await bundle({
    stdin: { contents: entry, resolveDir: root, sourcefile: "entry.ts", loader: "ts" },
    absWorkingDir: root,
    bundle: true,
    write: false,
    outfile: "bundle.js",
    sourcemap: sourcemap && "external",
    sourcesContent: false,
    // As a banner, the wrapper is part of the source map's positions.
    banner: { js: '(function(){"use strict";' },
    metafile: true,
    format: "iife",
    globalName: "lab",
    target: "es2022",
    // Tests that import the cluster also get its CEL library, which needs these when it loads.
    inject: ["./lib/grader/harness/text-encoding.ts"],
    charset: "utf8",
    minifyWhitespace: true,
    // No minifySyntax: it turns `if (a) b()` into `a && b()`, which is slower in QuickJS.
    legalComments: "none",
    logLevel: "silent",
    plugins,
  });

  const output = (ending: string) =>
    result.outputFiles.find((file) => file.path.endsWith(ending))?.text ?? "";
  const code = `${output(".js")};return lab.api})()\n`;
  return {
    code,
    versioned: withoutPackageFolders(code),
    map: output(".map"),
    inputs: Object.keys(result.metafile.inputs).filter((file) => file !== "entry.ts"),
    imports: result.metafile.inputs,
  };
}
