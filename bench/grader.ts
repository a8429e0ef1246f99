/**
 * Grades each lab's reference in a real grader process, and prints the median time and the fuel.
 * Given another built checkout, it grades there too, in alternation, and prints the ratios.
 *
 *     npm run bench -- grader [rounds=3] [path/to/other/checkout] [lab...]
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import type { LabManifest } from "@/lib/contract/lab";
import type * as PoolModule from "@/lib/grader/server/pool";
import { root } from "@/scripts/launcher/root.mjs";
import { withComment } from "./load/http";
import { printTable, quantile, type Row } from "./table";

/** One checkout, with its own grader and its own references. */
interface Checkout {
  readonly folder: string;
  readonly pool: ReturnType<typeof PoolModule.createGraderPool>;
}

interface Grade {
  readonly ms: number;
  readonly fuel: number;
  readonly traceHash: string;
}

const labsOf = (folder: string): string[] => {
  const built = path.join(folder, "build", "labs");
  if (existsSync(built)) return readdirSync(built).sort();
  throw new Error(`${built} does not exist. Name a lab, or a checkout after \`npm run assets\`.`);
};

const [count = "3", ...rest] = process.argv.slice(2);
const rounds = Number(count);
const named = rest.filter((word) => labsOf(root).includes(word));
const folders = [root, ...rest.filter((word) => !named.includes(word))];
const labs = (named.length > 0 ? named : labsOf(root)).filter((lab) =>
  folders.every((folder) => labsOf(folder).includes(lab)),
);
const checkouts = await Promise.all(folders.map((folder) => open(path.resolve(folder))));

let edits = 0;
let differing = 0;
const rows: Row[] = [];
const totals = checkouts.map(() => 0);
try {
  // V8 optimizes the engine and the compiler during a process's first grades.
  for (const checkout of checkouts)
    for (let i = 0; i < 10; i++) await grade(checkout, labs[0] as string);
  for (const lab of labs) {
    const grades = checkouts.map((): Grade[] => []);
    for (let round = 0; round <= rounds; round++)
      for (const [i, checkout] of checkouts.entries()) grades[i]?.push(await grade(checkout, lab));
    // The first grade of a lab also makes its memory image, so its time does not count.
    const medians = grades.map((all) =>
      quantile(
        all.slice(1).map(({ ms }) => ms),
        0.5,
      ),
    );
    for (const [i, ms] of medians.entries()) totals[i] = (totals[i] ?? 0) + ms;
    const [first, ...others] = grades[0] as [Grade, ...Grade[]];
    differing += others.filter(
      ({ fuel, traceHash }) => fuel !== first.fuel || traceHash !== first.traceHash,
    ).length;
    rows.push({ what: `${lab} (fuel ${first.fuel})`, figure: compared(medians) });
  }
} finally {
  for (const { pool } of checkouts) await pool.close();
}

const means = totals.map((total) => total / labs.length);
console.log(`Median of ${rounds} grades${folders.length > 1 ? ": here · there · ratio" : ""}`);
printTable([
  ...rows,
  { what: `mean of ${labs.length} labs`, figure: compared(means) },
  { what: "grades a second on one core", figure: (1000 / (means[0] as number)).toFixed(1) },
  { what: "grades that differed in fuel or trace", figure: String(differing), goal: "0" },
]);

async function open(folder: string): Promise<Checkout> {
  const module = pathToFileURL(path.join(folder, "lib", "grader", "server", "pool.ts"));
  const { createGraderPool } = (await import(module.href)) as typeof PoolModule;
  return { folder, pool: createGraderPool({ size: 1, buildDir: path.join(folder, "build") }) };
}

async function grade({ folder, pool }: Checkout, lab: string): Promise<Grade> {
  const read = (...parts: string[]): string => readFileSync(path.join(folder, ...parts), "utf8");
  const manifest = JSON.parse(read("build", "labs", lab, "manifest.json")) as LabManifest;
  const paths = manifest.files.filter((file) => !file.readonly).map((file) => file.path);
  const solution = Object.fromEntries(
    paths.map((file) => [file, read("labs", lab, "solution", file)]),
  );
  // One file is new to the compiler. The comment has a fixed length, since parsing it costs fuel.
  const files = withComment(solution, paths.slice(0, 1), String(edits++).padStart(6, "0"));
  const begun = performance.now();
  const { verdict, stop, fuel, traceHash } = await pool.grade({ lab, files, seed: 1 });
  if (verdict !== "passed")
    throw new Error(`The reference of ${lab} in ${folder} did not pass: ${JSON.stringify(stop)}`);
  return { ms: performance.now() - begun, fuel, traceHash };
}

/** `120 ms`, or with another checkout `120 ms · 150 ms · 0.80`. */
function compared([here = 0, ...others]: readonly number[]): string {
  const time = (ms: number): string => `${ms.toFixed(0).padStart(5)} ms`;
  return [time(here), ...others.flatMap((ms) => [time(ms), (here / ms).toFixed(2)])].join(" · ");
}
