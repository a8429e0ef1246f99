/** Tests a student's lab, to find the files that may replace the reference's. */
import path from "node:path";
import { diskFiles } from "@/lib/content/files/files";
import { filesAfterMilestone, finishedFiles, listEditable } from "@/lib/contract/partial-solution";
import type { SourceFiles, Verdict } from "@/lib/contract/report";
import { listVisiblyPassedStages } from "@/lib/contract/report-stages";
import { createGraderPool } from "@/lib/grader/server/pool";
import { hasOwnLabs, root } from "../built-labs";
import { builtLabs } from "../cluster/built";
import { defaultSeed } from "../grading/messages";

interface TestedLab {
  readonly verdict: Verdict;
  readonly finished: readonly string[];
}

/**
 * As in a track's ending, a file is finished when its stages pass. Before the lab's milestone, they
 * must also pass with the reference in place of the other files, if this installation has its source.
 *
 * @param labsDir the folder with the lab's tests, if they are not this installation's
 */
export async function findFinishedFiles(
  id: string,
  files: SourceFiles,
  labsDir?: string,
): Promise<TestedLab> {
  const lab = builtLabs()[id]!;
  const pool = createGraderPool({
    size: 1,
    buildDir: path.join(root, "build"),
    ...(labsDir && { labsDir }),
  });
  const test = (code: SourceFiles) => pool.grade({ lab: id, files: code, seed: defaultSeed });
  try {
    const report = await test(files);
    const { verdict } = report;
    if (verdict === "error") return { verdict, finished: [] };
    if (verdict === "passed") return { verdict, finished: listEditable(lab) };

    const done = listVisiblyPassedStages(report);
    const finished = finishedFiles(lab, done);
    const hasMilestone = filesAfterMilestone(lab, done).length > 0;
    if (hasMilestone || finished.length === 0 || !hasOwnLabs()) return { verdict, finished };

    const partial = { ...files };
    for (const file of listEditable(lab).filter((each) => !finished.includes(each)))
      partial[file] = (await diskFiles(root).read(`labs/${id}/solution/${file}`)) ?? "";
    const together = await test(partial);
    if (together.verdict === "error") return { verdict: "error", finished: [] };

    const stillDone = listVisiblyPassedStages(together);
    return { verdict, finished: done.every((stage) => stillDone.includes(stage)) ? finished : [] };
  } finally {
    await pool.close();
  }
}
