/** Teaches the bundler the suites, the test files and the libraries of a Vitest lab. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { transform, type PartialMessage, type Plugin, type TransformFailure } from "esbuild";
import { frameworkNames, simulateModule } from "../../harness/vitest/names";
import type { TestSource } from "./modules";

const libraries =
  /node_modules[\\/](@vitest|@sinonjs|assert|util|chai|tinyrainbow|type-detect)[\\/].*\.js$/;

/**
 * The libraries get the same host in every engine. Their global object is a private one, because
 * they keep state on it. The sandbox removes `captureStackTrace` later, so they must not find it.
 * Their weak references are strong, so that a run does not depend on the garbage collector.
 */
const libraryHost = `"use strict";
var globalThis = { Date }, global = globalThis, self = globalThis, window, process;
globalThis.WeakRef = class { constructor(target) { this.target = target; } deref() { return this.target; } };
var FinalizationRegistry = class { register() {} };
var Event = class {}, EventTarget = class { dispatchEvent() {} };
delete Error.captureStackTrace;`;

/** These read `process`. The color library writes terminal codes unless it is told not to. */
const needsProcess = /node_modules[\\/](tinyrainbow|assert|util)[\\/]/;
const colorlessHost = `${libraryHost} process = { env: { NO_COLOR: "1" } };`;

const globals = [
  ...frameworkNames,
  "require",
  "module",
  "exports",
  "global",
  "process",
  "__guards",
];

/** @param suites the code of virtual modules, whose names are in angle brackets */
export function createVitestPlugin(
  root: string,
  folder: string,
  modules: ReadonlyMap<string, TestSource>,
  suites: Readonly<Record<string, string>>,
): Plugin {
  return {
    name: "vitest-lab",
    setup(build) {
      build.onResolve({ filter: /^<\w+>$/ }, (found) => ({
        path: found.path,
        namespace: "<suite>",
      }));
      build.onLoad({ filter: /./, namespace: "<suite>" }, (found) => ({
        contents: suites[found.path],
        resolveDir: root,
      }));
      build.onResolve({ filter: /^lab:/ }, (found) => {
        const name = found.path.slice("lab:".length);
        return { path: path.join(folder, name), pluginData: name };
      });
      build.onResolve({ filter: /^platform:/ }, ({ path: specifier, kind }) => {
        const name = specifier.slice("platform:".length);
        const file = name === simulateModule ? "./lib/grader/harness/vitest/simulate.ts" : name;
        return build.resolve(file, { kind, resolveDir: root });
      });
      build.onLoad({ filter: /./ }, async (found) => {
        const source = modules.get(found.pluginData as string);
        if (!source) return undefined;

        try {
          return { contents: await compileTestModule(found.path, source) };
        } catch (error) {
          return { errors: locateErrors(error, found.path) };
        }
      });
      // The fake timers look for these, and work without them.
      build.onResolve({ filter: /^(timers(\/promises)?|util|perf_hooks|module)$/ }, () => ({
        external: true,
      }));
      build.onLoad({ filter: libraries }, async (found) => {
        const code = readFileSync(found.path, "utf8");
        if (!needsProcess.test(found.path)) return { contents: libraryHost + code };
        // `assert` lowers this limit for a moment, but the sandbox freezes it.
        const define = { "Error.stackTraceLimit": "process.stackTraceLimit" };
        return { contents: colorlessHost + (await transform(code, { define })).code };
      });
    },
  };
}

/** The bundler would report a thrown syntax error at the virtual suite that imports the file. */
function locateErrors(thrown: unknown, file: string): PartialMessage[] {
  const { errors } = thrown as Partial<TransformFailure>;
  if (!errors) throw thrown;

  return errors.map(({ text, location }) => ({ text, location: { ...location, file } }));
}

export const writeImport = (variable: string, name: string): string =>
  `import * as ${variable} from ${JSON.stringify(`lab:${name}`)};`;

/** Compiles a file to a `TestModule`, which can be evaluated again for each program. */
async function compileTestModule(file: string, { guarded, imports }: TestSource): Promise<string> {
  const statements: string[] = [];
  const entries = [...imports].map(([specifier, target], index) => {
    const key = JSON.stringify(specifier.text);
    const variable = `__import${index}`;
    if ("student" in target) return `[${key}]: ${JSON.stringify(target)}`;
    if ("helper" in target) {
      statements.push(writeImport(variable, target.helper));
      return `[${key}]: ${variable}`;
    }
    statements.push(
      `import * as ${variable} from ${JSON.stringify(`platform:${target.platform}`)};`,
    );
    return `[${key}]: { exports: ${variable} }`;
  });
  const { code } = await transform(guarded, {
    sourcefile: encodeURIComponent(path.basename(file)),
    sourcemap: "inline",
    loader: file.endsWith(".json") ? "json" : "ts",
    format: "cjs",
    target: "es2022",
    supported: { "dynamic-import": false },
    keepNames: true,
    // The inner function lets the file declare a name that is also a global.
    banner: `${statements.join("")}
      export const imports = () => ({ ${entries.join()} });
      export const evaluate = ({ ${globals.join()} }) => (() => {`,
    footer: "})();",
  });
  return code;
}
