import * as z from "zod";
import type { LabManifest } from "../../contract/lab";
import type { SourceFiles, Stop } from "../../contract/report";

/** A request from the parent to a child. A child handles one at a time. */
export interface GradeOrder {
  readonly id: number;
  /** The bundle's folder in the build, its file name and its digest. */
  readonly lab: string;
  readonly bundle: string;
  readonly version: string;
  readonly files: SourceFiles;
  readonly compileFor: {
    readonly files: readonly { readonly path: string; readonly readonly?: boolean | undefined }[];
    readonly starter: Readonly<Record<string, string>>;
    readonly api: readonly string[];
  };
  readonly parts?: LabManifest["parts"];
  readonly seed: number;
  readonly only?: readonly string[];
  readonly fuel: number;
  readonly memoryBytes: number;
}

const memoryMb = 64;

/** Creates the order to grade files, with the limits from the lab's manifest. */
export function orderFor(
  manifest: LabManifest,
  {
    only,
    ...what
  }: Pick<GradeOrder, "id" | "files" | "seed"> & { readonly only?: readonly string[] | undefined },
): GradeOrder {
  return {
    ...what,
    lab: manifest.id,
    bundle: manifest.bundles.full,
    version: manifest.version,
    compileFor: { files: manifest.files, starter: manifest.starter, api: manifest.api },
    ...(manifest.parts && { parts: manifest.parts, files: { ...what.files, ...manifest.given } }),
    ...(only ? { only } : {}),
    fuel: manifest.fuel.limit,
    memoryBytes: (manifest.limits?.memoryMb ?? memoryMb) * 2 ** 20,
  };
}

export interface GradeEnd {
  readonly stop?: Stop;
  readonly fuel: number;
}

const position = z.strictObject({
  file: z.string().max(200),
  line: z.int().min(1),
  column: z.int().min(1),
});

/**
 * The messages that a child may send. It runs hostile code, so any other message is treated as a
 * sign that the process is compromised.
 */
export const childMessage = z.discriminatedUnion("type", [
  z.strictObject({ type: z.literal("ready") }),
  z.strictObject({
    type: z.literal("events"),
    id: z.int(),
    /** The harness's events, each with its time since the grade began, in ms. */
    pumps: z.array(z.tuple([z.string().max(8_000_000), z.number().min(0)])),
  }),
  z.strictObject({
    type: z.literal("end"),
    id: z.int(),
    stop: z
      .strictObject({
        code: z.enum([
          "compile-error",
          "load-error",
          "too-slow",
          "out-of-memory",
          "too-much-output",
          "tampered",
          "infrastructure",
        ]),
        message: z.string().max(4_000).optional(),
        explanation: z
          .strictObject({ en: z.string().max(2_000), zh: z.string().max(2_000) })
          .optional(),
        at: position.optional(),
      })
      .optional(),
    fuel: z.int().min(0),
  }),
]);

export type ChildMessage = z.infer<typeof childMessage>;
