import {
  type BreakIt,
  breakItFiles,
  breakItId,
  type Bug,
  starterWith,
} from "../../contract/break-it";
import type { LabManifest } from "../../contract/lab";
import type { ReportedLab } from "../build-report";
import type { Parts } from "../compile/parts";

/** The kind of a job's files. It decides how they are compiled, and which engine may run the job. */
export type SuiteInput =
  /** The files become a lab's modules, and may import these values of `@reconcile/api`. */
  | { readonly kind: "lab"; readonly api: readonly string[] }
  /** A recording comes with the files of several parts, which its replay links itself. */
  | { readonly kind: "parts"; readonly parts: Parts }
  /** No file is ever compiled, so the job may run on V8, with the bundle that counts its steps. */
  | { readonly kind: "data"; readonly countedBundle: string };

/** A test bundle, with the compiler settings and resource limits for running it in the sandbox. */
export interface Suite extends ReportedLab {
  /** The file name of the tests' bundle. */
  readonly bundle: string;
  readonly input: SuiteInput;
  readonly fuel: number;
  readonly memoryMb: number;
}

export function labSuite(manifest: LabManifest): Suite {
  const { id, version, files, starter, tests, openProblem, bundles, api, fuel, limits } = manifest;
  return {
    id,
    version,
    files,
    starter,
    tests,
    openProblem,
    bundle: bundles.full,
    input: { kind: "lab", api },
    fuel: fuel.limit,
    memoryMb: limits?.memoryMb ?? 64,
  };
}

/** The exercise "Break it" with one of its bugs. The faulty version is among the given files. */
export function breakItSuite(exercise: BreakIt, bug: Bug, id = breakItId(exercise.lab)): Suite {
  const { lab, version, files, tests, api, fuel } = exercise;
  return {
    id,
    version,
    files,
    tests,
    fuel,
    starter: starterWith(exercise, bug),
    // The path is relative to a folder that is named after the suite's id.
    bundle: `../${lab}/${breakItFiles.bundle}`,
    input: { kind: "lab", api },
    memoryMb: 64,
  };
}
