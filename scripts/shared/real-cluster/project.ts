/** Loads a controller project. An installed package has no TypeScript loader, so this is a small one. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { compileFunction } from "node:vm";
import * as api from "@reconcile/api";
import { transform } from "sucrase";
import * as z from "zod";
import type { ControllerEnvironment } from "@/cluster/real-cluster/controller";
import { readBytes, readUtf8 } from "@/lib/files";
import { Refusal } from "../student/messages";
import { message } from "./messages";
import { studentStack } from "./stack";

/** The exports of a project's `main.ts`. */
export interface Project {
  readonly crd: api.CustomResourceDefinition;
  /** Its rights inside the namespace. */
  readonly rules: readonly api.PolicyRule[];
  start(environment: ControllerEnvironment): Promise<void>;
}

export const mainFile = "main.ts";

const names = z.array(z.string());
const projectSchema = z.object({
  crd: z.object({
    metadata: z.object({ name: z.string().regex(/^[a-z0-9][a-z0-9.-]*$/) }),
    spec: z.object({
      group: z.string(),
      scope: z.literal("Namespaced"),
      names: z.object({ plural: z.string(), kind: z.string() }),
    }),
  }),
  rules: z.array(z.object({ apiGroups: names, resources: names, verbs: names })),
  start: z.function(),
});

/** Evaluates the project's current files, without a sandbox. */
export function loadProject(folder: string): Project & { readonly files: readonly string[] } {
  const file = path.join(folder, mainFile);
  if (!isFile(file)) throw new Refusal(message("noProject", { file }));
  const { exports, files } = loadModule(file);
  const { error } = projectSchema.safeParse(exports);
  if (error) throw new Refusal(message("badProject", { file, reason: z.prettifyError(error) }));
  const { crd, rules, start } = exports as Project;
  return { crd, rules, start, files };
}

/** Reads the loaded files, and the sources next to them: a new file that failed to load must be watched too. */
export function currentSources(loaded: readonly string[] = []): Map<string, string | undefined> {
  const folders = [...new Set(loaded.map((file) => path.dirname(file)))].filter(existsSync);
  const neighbors = folders
    .flatMap((folder) => readdirSync(folder).map((name) => path.join(folder, name)))
    .filter((file) => /(?<!\.d)\.ts$/.test(file) && isFile(file));
  return new Map(
    [...new Set([...loaded, ...neighbors])].map((file) => {
      const bytes = readBytes(file);
      return [file, bytes && Buffer.from(bytes).toString()];
    }),
  );
}

/**
 * Evaluates a TypeScript file and the files that it imports. Each call evaluates them again.
 *
 * @param provided modules to provide besides `@reconcile/api`, by import name
 */
export function loadModule(
  entry: string,
  provided: Readonly<Record<string, object>> = {},
): { exports: object; files: string[] } {
  const modules = new Map<string, object>(Object.entries({ "@reconcile/api": api, ...provided }));
  const loaded = new Map<string, object>();
  function load(file: string): object {
    const known = loaded.get(file);
    if (known) return known;
    const exports = {};
    loaded.set(file, exports);
    const require = (name: string): unknown => {
      const source = sourceFile(name, file);
      return modules.get(name) ?? (source ? load(source) : createRequire(file)(name));
    };
    compile(file)(exports, require);
    return exports;
  }
  try {
    return { exports: load(entry), files: [...loaded.keys()] };
  } catch (error) {
    const reason = studentStack(error, [path.dirname(entry)]);
    throw new Refusal(message("loadFailed", { reason }));
  }
}

type Factory = (exports: object, require: (name: string) => unknown) => void;
const compiled = new Map<string, { source: string; factory: Factory }>();

function compile(file: string): Factory {
  const source = readUtf8(file);
  const known = compiled.get(file);
  if (known?.source === source) return known.factory;
  // Sucrase keeps line numbers, so stack traces point to the source.
  const { code } = transform(source, {
    transforms: ["typescript", "imports"],
    disableESTransforms: true,
    filePath: file,
  });
  const factory = compileFunction(code, ["exports", "require"], { filename: file }) as Factory;
  compiled.set(file, { source, factory });
  return factory;
}

function sourceFile(name: string, importer: string): string | undefined {
  if (!name.startsWith(".")) return undefined;
  const base = path.resolve(path.dirname(importer), name).replace(/\.[jt]s$/, "");
  return [`${base}.ts`, path.join(base, "index.ts")].find(isFile);
}

function isFile(file: string): boolean {
  return statSync(file, { throwIfNoEntry: false })?.isFile() ?? false;
}
