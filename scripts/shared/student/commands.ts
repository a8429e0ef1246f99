import { setTimeout as sleep } from "node:timers/promises";
import type { LabKit } from "@/lib/content/read/lab-kit";
import type { EvidenceByLab } from "@/lib/contract/evidence";
import type { StageReference } from "@/lib/contract/split-stages";
import { computeLabStatus } from "@/lib/contract/stage-status";
import type { StepLink } from "@/lib/contract/track";
import * as separateRuns from "@/lib/i18n/messages/separate-runs";
import type { SubmissionDetail } from "@/lib/progress";
import { labsInOrder } from "../checks/order";
import { hasOwnLabs, root } from "../built-labs";
import { fetchClassNotes, sayClassNotes } from "./class-notes";
import { describeIgnoredEdits } from "./given-files";
import { fetchGoals } from "./goals";
import { findHiddenRefusal } from "./hidden-tests";
import { codeIn, requireLab } from "./lab-folder";
import { updateScripts } from "./npm-scripts";
import { saveAsDraft } from "./save-draft";
import { ask, describeMissingLogin, type Login, requireLogin, savedLogin } from "./site";
import type { Terminal } from "./terminal";
import { describeTestLines } from "./test-copies";
import { message, Refusal } from "./messages";

export interface Progress {
  readonly viewer: { readonly name: string };
  readonly evidence: EvidenceByLab;
}

export interface ListedLab {
  readonly id: string;
  readonly title: string;
  readonly stages: readonly StageReference[];
}

export async function submit(terminal: Terminal, folder: string): Promise<void> {
  const lab = requireLab(folder);
  const account = requireLogin();
  type Answer = { submission: SubmissionDetail };
  const sent = { lab: lab.id, files: codeIn(folder, lab) };
  const { id, labVersion } = (await ask<Answer>(account, "/api/submissions", { body: sent }))
    .submission;
  terminal.say(
    message("submitted", { page: `${account.site}/${terminal.lang}/progress/submissions/${id}` }),
  );
  if (labVersion !== lab.version) terminal.say(message("outdated"));
  const ignored = describeIgnoredEdits(folder, lab);
  if (ignored) terminal.say(ignored);
  const draftNote = await saveAsDraft(account, folder, lab, sent.files);
  if (draftNote) terminal.say(draftNote);
  // The server also runs hidden tests, whose titles the folder does not have.
  const { manifest, hiddenTests } = await ask<LabKit>(account, `/api/labs/${lab.id}`);
  for (let pause = 250; ; pause = Math.min(2 * pause, 4_000)) {
    const { submission } = await ask<Answer>(account, `/api/submissions/${id}`);
    const { report } = submission;
    if (submission.passedEarlierVersion) terminal.say(message("labUpdated"));
    if (report) {
      const goals = await fetchGoals(account, folder, manifest);
      const graded = { ...manifest, tests: [...manifest.tests, ...hiddenTests] };
      const locate = async (test: string) => describeTestLines(folder, lab, test);
      const { failed, verdict } = await terminal.report(report, graded, sent.files, goals, {
        submission: id,
        locate,
      });
      await sayClassNotes(terminal, fetchClassNotes(lab.id), report, failed);
      if (failed && hiddenTests.some((test) => test.id === failed)) {
        const refusal = await findHiddenRefusal(account, lab.id);
        const command = updateScripts(folder);
        terminal.say(refusal ?? message("showHidden", { command, test: failed }));
      }
      if (report.verdict === "passed") terminal.say(message("passRecorded"));
      if (report.verdict === "passed" || verdict.result === "verified")
        await printNextSteps(terminal, account, lab.id);
      return;
    }
    await sleep(pause);
  }
}

async function printNextSteps(terminal: Terminal, account: Login, lab: string): Promise<void> {
  const route = `/api/next-steps/${lab}?lang=${terminal.lang}`;
  type Answer = { steps?: (StepLink & { track?: string })[] };
  const { steps = [] } = await ask<Answer>(account, route).catch((error: unknown): Answer => {
    // The pass stands, even if the site has just become unreachable.
    if (error instanceof Refusal) return {};
    throw error;
  });

  for (const { track, label, href } of steps) {
    const values = { track: track ?? "", label, url: account.site + href };
    terminal.say(message(track ? "nextOnTrack" : "nextStep", values));
  }
}

export async function status(terminal: Terminal): Promise<void> {
  const account = savedLogin();
  if (!account) {
    if (hasOwnLabs()) console.log(labsInOrder(root).join("\n"));
    return terminal.say(describeMissingLogin());
  }
  const { viewer, evidence } = await ask<Progress>(account, "/api/progress");
  const { labs } = await ask<{ labs: ListedLab[] }>(account, `/api/labs?lang=${terminal.lang}`);
  const width = Math.max(...labs.map(({ id }) => id.length));
  terminal.say(message("signedIn", { site: account.site, name: viewer.name }));

  let passed = 0;
  for (const { id, title, stages } of labs) {
    const { done, pass, hasPassedSeparately } = computeLabStatus({ id, stages }, evidence);
    const isPassed = pass === "verified";
    if (isPassed) passed += 1;
    const count = message("stagesDone", { done: done.length, all: stages.length })[terminal.lang];
    let note = done.length > 0 && (!isPassed || done.length < stages.length) ? `  ${count}` : "";
    if (pass === "passed") note = `  ${message("passedInBrowser")[terminal.lang]}`;
    console.log(`  ${isPassed ? "✓" : "·"} ${id.padEnd(width)}  ${title}${note}`);
    if (hasPassedSeparately) console.log(`    ${separateRuns[terminal.lang].run}`);
  }
  terminal.say(message("passedLabs", { passed, total: labs.length }));
}
