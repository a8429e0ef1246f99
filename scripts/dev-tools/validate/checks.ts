/** Finds everything that can be checked in a checkout. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { expectsData } from "@/tests/conformance/data-folder";
import { hasSlowTests, isCoreFile, isSlowFile } from "./slow";
import { listUnitTests, sourceFiles } from "../../build-tools/project-files";

/** How a check is run. parts.ts has the command for each kind. */
export type Kind =
  | ("format" | "assets" | "types" | "lint" | "content" | "replays" | "conformance" | "build")
  | `${"labs" | "missions"}-${"quick" | "deep"}`
  | `${"unit" | "e2e"}${"" | "-quick" | "-marked"}`
  | `unit-${"browser" | "core"}`;

export interface Check {
  readonly kind: Kind;
  /** The test file, `lab.ts` or `mission.yaml`. A check of the whole checkout has none. */
  readonly file?: string;
}

export interface Checks {
  /** `npm run validate` runs these, and `npm test` those that need no built site. */
  readonly quick: readonly Check[];
  /** Each of these is in the core or in one slice. */
  readonly slow: readonly Check[];
}

export interface CheckoutChecks extends Checks {
  /** These run only when their part is named, because this machine lacks their data. */
  readonly withoutData: readonly Check[];
}

/** `npm test` plays one in this many missions, always the same ones. */
const quickMissionShare = 10;

const createChecks = (kind: Kind, files: readonly string[]): Check[] =>
  files.map((file) => ({ kind, file }));

export function findChecks(root: string): CheckoutChecks {
  const files = sourceFiles(root);
  const matching = (pattern: RegExp) => files.filter((file) => pattern.test(file));
  const findTests = (runner: "unit" | "e2e", all: readonly string[]): Checks => {
    const quick = all.filter((file) => !isSlowFile(file));
    const marked = quick.filter((file) =>
      hasSlowTests(readFileSync(path.join(root, file), "utf8")),
    );
    return {
      quick: createChecks(
        `${runner}-quick`,
        quick.filter((file) => !isCoreFile(file)),
      ),
      slow: [
        ...createChecks("unit-core", quick.filter(isCoreFile)),
        ...all.filter(isSlowFile).map((file): Check => {
          return { kind: file.includes(".browser.") ? "unit-browser" : runner, file };
        }),
        ...createChecks(`${runner}-marked`, marked),
      ],
    };
  };
  const unit = findTests("unit", listUnitTests(files));
  const e2e = findTests("e2e", matching(/^tests\/e2e\/.*\.spec\.ts$/));
  const missions = matching(/^content\/.*\/missions\/[^/]+\/mission\.yaml$/);
  const sample = missions.filter((_, index) => index % quickMissionShare === 0);
  const checkoutKinds = ["assets", "types", "lint", "content", "build"] as const;
  const conformance: Check[] = [{ kind: "conformance" }];
  const hasData = expectsData(root);
  return {
    withoutData: hasData ? [] : conformance,
    quick: [
      ...checkoutKinds.map((kind) => ({ kind })),
      ...(hasData ? conformance : []),
      { kind: "labs-quick" },
      ...createChecks("missions-quick", sample),
      ...unit.quick,
      ...e2e.quick,
    ],
    slow: [
      { kind: "format" },
      { kind: "replays" },
      ...createChecks("labs-deep", matching(/^labs\/[^/]+\/lab\.ts$/)),
      ...createChecks("missions-deep", missions),
      ...unit.slow,
      ...e2e.slow,
    ],
  };
}
