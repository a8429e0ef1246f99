/** Reads the files in cases/. cluster/README.md describes their format. */
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { parse } from "yaml";
import { z } from "zod";

const anyStep = {
  /** Keeps only what this regular expression matches, one match a line. */
  keep: z.string().optional(),
  /** Repeats the step. A recording waits until the output matches this regular expression. */
  until: z.string().optional(),
  /** Recorded. */
  output: z.string().optional(),
};

const kubectlStep = z.strictObject({
  kubectl: z.string(),
  /** Why the page's kubectl can't run this step. */
  notInPage: z.string().optional(),
  /** Recorded. */
  fails: z.literal(true).optional(),
  ...anyStep,
});

const requestStep = z.strictObject({
  request: z.string().regex(/^[A-Z]+ \/\S*$/),
  headers: z.record(z.string(), z.string()).optional(),
  /** A string is sent as it is, anything else as JSON. */
  body: z.unknown().optional(),
  /** A template that selects from a successful response. */
  jsonpath: z.string().optional(),
  /** Recorded. */
  status: z.number().optional(),
  ...anyStep,
});

const testCase = z.strictObject({
  name: z.string(),
  /** Why the page's kubectl can't run this case. */
  notInPage: z.string().optional(),
  files: z.record(z.string(), z.string()).default({}),
  steps: z.array(z.union([kubectlStep, requestStep])).min(1),
});

export type RequestStep = z.infer<typeof requestStep>;
export type Step = z.infer<typeof kubectlStep> | RequestStep;

export interface Case extends z.infer<typeof testCase> {
  /** The case's own namespace, which `$NS` stands for. */
  readonly namespace: string;
}

export interface Area {
  readonly name: string;
  readonly file: string;
  readonly cases: readonly Case[];
}

const folder = path.join(import.meta.dirname, "cases");

/** @param only the names of some areas, separated by commas; all of them if empty */
export function readAreas(only = process.env.AREAS ?? ""): Area[] {
  const all = readdirSync(folder).map((file) => path.basename(file, ".yaml"));
  return (only ? only.split(",") : all).map((name) => {
    if (!all.includes(name))
      throw new Error(`There is no area "${name}". The areas are: ${all.join(", ")}`);
    const file = path.join(folder, `${name}.yaml`);
    const parsed = z.array(testCase).safeParse(parse(readFileSync(file, "utf8")));
    if (!parsed.success) throw new Error(`${file}:\n${z.prettifyError(parsed.error)}`);
    // All namespaces have the same length, so that kubectl lays out its output in the same way.
    const prefix = `case${String(all.indexOf(name)).padStart(2, "0")}`;
    const cases = parsed.data.map((one, i) => ({
      ...one,
      namespace: `${prefix}${String(i).padStart(3, "0")}`,
    }));
    return { name, file, cases };
  });
}
