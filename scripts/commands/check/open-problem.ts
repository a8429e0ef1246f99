import type { LabManifest } from "@/lib/contract/lab";
import type { GraderPool } from "@/lib/grader/server/pool";
import type { LabSources } from "@/lib/lab-folder/sources";
import { finding, type Finding } from "../../shared/checks/finding";

/** Checks that the reference and the second solution get a score for the lab's open problem. */
export async function openProblemFindings(
  { solution, alternative }: LabSources,
  { id, openProblem }: LabManifest,
  pool: GraderPool,
): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const [folder, files] of Object.entries({ solution, alternative })) {
    if (!openProblem || !files) continue;
    const { stop, tests } = await pool.grade({ lab: id, files, seed: 1, only: [openProblem.id] });
    findings.push(
      finding(
        `${folder} gets a score for the open problem`,
        stop || !tests[0]?.score
          ? `to see why it has none: npm run grade -- ${id} labs/${id}/${folder}`
          : undefined,
        "这份解法在开放题上没有得分。运行上面的 grade 命令可以看到原因。",
      ),
    );
  }
  return findings;
}
