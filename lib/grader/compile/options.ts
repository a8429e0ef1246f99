import type { LabManifest } from "../../contract/lab";
import { toCompilerPaths } from "../../contract/path-aliases";

/**
 * The options for type-checking a student's code, in the editor and in `npm run check`. They are
 * plain JSON in the form of the TypeScript API (numbers are its enums), so that Monaco's worker
 * accepts them. The only declarations besides the language's are in build/api/reconcile-api.d.ts.
 */
export const typeCheckOptions = {
  target: 99, // ScriptTarget.ESNext
  module: 99, // ModuleKind.ESNext
  moduleResolution: 100, // ModuleResolutionKind.Bundler
  moduleDetection: 3, // ModuleDetectionKind.Force
  lib: ["lib.esnext.d.ts"],
  types: [] as string[],
  strict: true,
  noImplicitOverride: true,
  noFallthroughCasesInSwitch: true,
  isolatedModules: true,
  allowJs: true,
  allowImportingTsExtensions: true,
  skipLibCheck: true,
  noEmit: true,
};

/** The same options in the form of a tsconfig.json. */
export const tsconfigOptions = {
  ...typeCheckOptions,
  target: "ESNext",
  module: "ESNext",
  moduleResolution: "Bundler",
  moduleDetection: "Force",
  lib: ["esnext"],
};

/** The options that a Vitest lab adds. */
export function listLabOptions({ files, hasTimers }: Pick<LabManifest, "files" | "hasTimers">): {
  paths?: Record<string, string[]>;
} {
  return hasTimers ? { paths: toCompilerPaths(files) } : {};
}

/** The only module that student code can import besides its own files. */
export const apiModule = "@reconcile/api";
