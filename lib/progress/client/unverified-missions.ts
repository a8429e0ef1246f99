/** Has the server verify the missions that were completed as a guest, or offline. */
import { evidenceOf, type EvidenceByLab } from "@/lib/contract/evidence";
import { findMissionPass, missionLab, missionStages } from "@/lib/contract/mission";
import { filesToVerify, isTooLong } from "@/lib/contract/recording";
import type { Report } from "@/lib/contract/report";
import { reviewAttempts, type SavedAttempt } from "@/lib/contract/saved-attempt";
import type { Submission, SubmissionProblem, Submissions } from "@/lib/contract/work";
import { sentAttemptKey } from "@/lib/contract/work-items";
import { listAttempts } from "./attempts";
import type { Fetch } from "./http";
import { editItem } from "./items/merge";
import { noteGrade } from "./note-grade";
import type { OwnedProgress } from "./progress";
import type { Storage } from "./storage";
import { labSubmissions } from "./submissions";

/** Sending the same attempt again would not help with these. */
const lastingProblems: readonly SubmissionProblem[] = ["refused", "too-large"];

async function findCompleted(storage: Storage, mission: string): Promise<SavedAttempt | undefined> {
  const attempts = [
    ...(await listAttempts(storage, mission)),
    ...(await listAttempts(storage, reviewAttempts(mission))),
  ];

  return attempts
    .sort((a, b) => b.playedAt - a.playedAt)
    .find(({ isFinished, recording }) => isFinished && !isTooLong(recording));
}

function waitForReport(submissions: Submissions, submission: Submission): Promise<Report> {
  return new Promise((resolve) => {
    if (submission.state === "graded") return resolve(submission.report);
    submissions.watch(submission.id, (next) => next.state === "graded" && resolve(next.report));
  });
}

/**
 * Sends the newest completed attempt at each such mission, once. They go one at a time, and the next
 * page continues after a failure that may pass.
 */
export async function verifyMissions(
  { owner, opened, accountItems }: OwnedProgress,
  evidence: EvidenceByLab,
  fetcher: Fetch = (...args) => fetch(...args),
): Promise<void> {
  if (owner === null) return;
  const storage = await opened;
  const completed = new Set(evidenceOf(evidence, missionStages).map(({ stage }) => stage));

  for (const mission of completed) {
    if (findMissionPass(mission, evidence) === "verified") continue;
    const attempt = await findCompleted(storage, mission);
    const key = sentAttemptKey(mission);
    const sent = await storage.get("items", key);
    if (!attempt || sent?.text === attempt.key) continue;

    const lab = missionLab(mission);
    const submissions = labSubmissions({ lab, labVersion: "", seed: 1, fetch: fetcher });
    const answer = await submissions.submit(filesToVerify(attempt.recording, attempt.sources));
    if (answer.state === "refused" && !lastingProblems.includes(answer.problem)) return;

    const item = editItem(key, attempt.key, sent?.lineage);
    await storage.update("items", key, () => item);
    accountItems?.sendSoon([item]);
    if (answer.state !== "refused") noteGrade(lab, await waitForReport(submissions, answer));
  }
}
