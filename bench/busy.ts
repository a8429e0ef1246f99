import { readdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import { createGraderPool } from "@/lib/grader/server/pool";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { root } from "@/scripts/root.mjs";
import { loops as endless } from "../tests/attacks/corpus/loops";
import { submission, target } from "../tests/attacks/submission";
import { startBusyLoops } from "../tests/helpers/busy-loops";
import { printTable, type Row } from "./table";

// Verdicts on a busy machine: with 24 endless loops beside it, the site's own graders grade each lab's reference three times, and every endless
// attack once. Takes a quarter of an hour. For some labs only, without the attacks: npx tsx bench/busy.ts workqueue rbac
const loops = 24;
const rounds = 3;
const named = process.argv.slice(2);
const labs = named.length > 0 ? named : readdirSync(path.join(root, "build", "labs")).sort();

function reference(lab: string): SourceFiles {
  const manifest = JSON.parse(
    readFileSync(path.join(root, "build", "labs", lab, "manifest.json"), "utf8"),
  ) as LabManifest;
  return Object.fromEntries(
    manifest.files.map((file) => [
      file.path,
      file.readonly
        ? (manifest.starter[file.path] ?? "")
        : readFileSync(path.join(root, "labs", lab, "solution", file.path), "utf8"),
    ]),
  );
}

/** How a run ended, in a word. */
function ending({ verdict, stop, tests }: Report): string {
  return verdict === "passed"
    ? verdict
    : (stop?.code ?? tests.find(({ status }) => status === "failed")?.failure?.code ?? verdict);
}

const stopLoops = startBusyLoops(loops);
const pool = createGraderPool({ size: availableParallelism(), buildDir: path.join(root, "build") });
pool.warm();
try {
  const grades = await Promise.all(
    labs.map(async (lab): Promise<Row> => {
      const reports = await Promise.all(
        Array.from({ length: rounds }, () => pool.grade({ lab, files: reference(lab), seed: 1 })),
      );
      const passed = reports.filter(({ verdict }) => verdict === "passed").length;
      const others = reports.filter(({ verdict }) => verdict !== "passed").map(ending);
      return {
        what: `${lab}, the reference: passed`,
        figure: [`${passed} of ${rounds}`, ...others].join(", "),
        goal: `${rounds} of ${rounds}`,
      };
    }),
  );
  printTable(grades);
  if (named.length === 0) {
    console.log();
    printTable(
      await Promise.all(
        endless.map(async (attack): Promise<Row> => {
          const report = await pool.grade({ lab: target.lab, files: submission(attack), seed: 1 });
          return {
            what: `${attack.id}, ${attack.tries}`,
            figure: ending(report),
            goal: attack.ends.join(" or "),
          };
        }),
      ),
    );
  }
} finally {
  await pool.close();
  stopLoops();
}
