/**
 * `npm run check [-- <lab>…]`: proves of each lab that what we hand out does what it says. The last line is `N passed, N failed`; exit code
 * 1 if anything failed, 2 if it could not be found out.
 *
 * Labs that passed on this machine and have not changed since are left out, and the last line says so, unless they are named or CI is set.
 */
import { availableParallelism } from "node:os";
import path from "node:path";
import { setFlagsFromString } from "node:v8";
import pLimit from "p-limit";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { createGraderPool, type GraderPool } from "@/lib/grader/server/pool";
import type { Finding } from "./check/finding";
import { finding, findingLines, forLegacyLab, newRule } from "./check/finding";
import { gradeFindings } from "./check/grades";
import { mutated } from "./check/mutants";
import { orderFindings } from "./check/order";
import { PassedBefore } from "./check/passed-before";
import { sampleFindings } from "./check/sample";
import { secretFindings } from "./check/secrets";
import { labIds, labSources, readDefinition, type LabSources } from "./check/sources";
import { stageFindings } from "./check/stages";
import { textFindings } from "./check/texts";
import { typeErrors, type Variant } from "./check/types";
import { untranslated } from "./generate/comments";
import { staleFiles } from "./generate/lab";
import { BuildFailed, buildLabs, builtApiTypes, canBuild, readManifest, root } from "./built-labs";

// Each lab's code runs for a few seconds only, and Node 20 spends more on optimizing it than it gains. Later versions have no such flag.
if (process.versions.node.startsWith("20.")) setFlagsFromString("--interrupt-budget=1000000");

const wanted = process.argv.slice(2);
const known = labIds(root);
const unknown = wanted.filter((id) => !known.includes(id));
if (unknown.length > 0) {
  process.stderr.write(`There is no lab "${unknown.join('", "')}". Labs: ${known.join(", ")}.\n`);
  process.exit(2);
}

let declarations: string;
try {
  [declarations] = await Promise.all([builtApiTypes(), buildLabs(wanted)]);
} catch (error) {
  if (!(error instanceof BuildFailed)) throw error;
  process.stderr.write(`The labs could not be built:\n${error.output}\n`);
  process.stdout.write("0 passed, 1 failed\n");
  process.exit(1);
}

// An installed package may be read-only, and belongs to others.
const before = canBuild ? new PassedBefore(root) : undefined;
const due: string[] = [];
let unchanged = 0;
for (const id of wanted.length > 0 ? wanted : known) {
  const checks = before?.checks(id);
  if (checks === undefined || wanted.length > 0 || process.env.CI) due.push(id);
  else {
    unchanged += checks;
    process.stdout.write(`${id}: unchanged since its ${checks} checks passed\n`);
  }
}

/** Comments that a Chinese reader would get in English. All labs are asked, since labs share files. */
const english =
  canBuild && due.length > 0
    ? untranslated(
        root,
        await Promise.all(known.map((id) => readDefinition(root, id))),
        declarations,
      )
    : [];
const buildDir = path.join(root, "build");
const pool = createGraderPool({ size: Math.min(due.length, availableParallelism()), buildDir });
const oneLabPerCore = pLimit(availableParallelism());
let passed = 0;
let failed = 0;
try {
  // All at once: no core waits for the last grade of a lab, nor for the type checker.
  for (const { id, findings } of due.length > 0 ? checks(due, pool) : []) {
    process.stdout.write(`${id}\n`);
    const found = await findings;
    for (const line of findingLines(found)) process.stdout.write(`  ${line}\n`);
    const wrong = found.filter(({ problem }) => problem !== undefined).length;
    passed += found.length - wrong;
    failed += wrong;
    before?.remember(id, wrong === 0 ? found.length : undefined);
  }
} finally {
  await pool.close();
}
process.stdout.write(
  `${passed} passed, ${failed} failed${unchanged > 0 ? `, ${unchanged} unchanged since they passed` : ""}\n`,
);
process.exitCode = failed > 0 ? 1 : 0;

function checks(
  ids: readonly string[],
  graders: GraderPool,
): { id: string; findings: Promise<Finding[]> }[] {
  const labs = ids.map((id) => ({ id, lab: read(id) }));
  const types = Promise.allSettled(labs.map(({ lab }) => lab)).then((read) =>
    typeErrors(
      read.flatMap((lab) => (lab.status === "fulfilled" ? variants(lab.value) : [])),
      declarations,
    ),
  );
  return labs.map(({ id, lab }) => ({ id, findings: check(id, lab, types, graders) }));
}

/** The manifest says all that lab.ts does, and more. */
async function read(id: string): Promise<LabSources> {
  const manifest = readManifest(id);
  if (!manifest) throw new Error("build/labs has no manifest of it");
  return labSources(path.join(root, "labs", id), manifest);
}

async function check(
  id: string,
  reading: Promise<LabSources>,
  types: Promise<Map<string, string[]>>,
  graders: GraderPool,
): Promise<Finding[]> {
  const manifest = readManifest(id);
  if (!manifest) return [finding("the build knows the lab", "build/labs has no manifest of it")];
  let lab: LabSources;
  try {
    lab = await reading;
  } catch (error) {
    return [
      finding("its folder is complete", error instanceof Error ? error.message : String(error)),
    ];
  }
  const spoiled = lab.spoiled.map(({ name, problem }) =>
    finding(`mutant ${name} is a patch of the reference`, problem),
  );
  const [errors, grades] = await Promise.all([
    types,
    oneLabPerCore(() => {
      const quick = new TrustedGrader(manifest, buildDir);
      return gradeFindings(lab, manifest, graders, quick)
        .then(async (found) => [...found, ...(await sampleFindings(lab, manifest, graders, quick))])
        .finally(() => quick.close());
    }),
  ]);
  const mistyped = variants(lab).flatMap(({ name }) =>
    (errors.get(name) ?? []).slice(0, 3).map((error) => `${name.slice(id.length + 1)}: ${error}`),
  );
  const findings = [
    newRule(
      "what follows from lab.ts is written",
      staleFiles(lab.folder, lab.definition).size > 0 ? "write it with: npm run generate" : "",
    ),
    ...spoiled,
    finding("the starter, solutions and mutants type-check", mistyped.join("\n    ")),
    ...textFindings(lab, manifest, english),
    ...stageFindings(manifest),
    ...orderFindings(root, lab),
    ...secretFindings(root, lab, manifest),
    ...grades,
  ];
  return manifest.legacy ? forLegacyLab(findings) : findings;
}

/** All that a lab hands out or compares with, by names that no other lab has. */
function variants(lab: LabSources): Variant[] {
  const named = [
    { name: "starter", files: lab.starter },
    { name: "solution", files: lab.solution },
    ...(lab.alternative ? [{ name: "alternative", files: lab.alternative }] : []),
    ...lab.mutants.map((mutant) => ({
      name: `mutant ${mutant.name}`,
      files: mutated(lab.solution, mutant),
    })),
  ];
  return named.map(({ name, files }) => ({ name: `${lab.definition.id} ${name}`, files }));
}
