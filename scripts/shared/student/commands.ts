import { existsSync } from "node:fs";
import path from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { diskFiles } from "@/lib/content/files/files";
import { readLabKit, type LabKit } from "@/lib/content/read/lab-kit";
import { readLanguages } from "@/lib/content/course/languages";
import type { EvidenceByLab } from "@/lib/contract/evidence";
import type { LabManifest } from "@/lib/contract/lab";
import type { StageReference } from "@/lib/contract/split-stages";
import { computeLabStatus } from "@/lib/contract/stage-status";
import { editedFiles } from "@/lib/contract/starter-changes";
import type { DraftText } from "@/lib/contract/work";
import { localeAmong } from "@/lib/i18n/locales";
import * as separateRuns from "@/lib/i18n/messages/separate-runs";
import type { SubmissionDetail } from "@/lib/progress";
import { labsInOrder } from "../checks/order";
import { ensureLabsBuilt, builtApiTypes, readManifest, root } from "../built-labs";
import { fetchGoals, updateGoals } from "./goals";
import { codeIn, requireLab, writeLab } from "./lab-folder";
import { ask, savedLogin, saveLogin, siteOf } from "./site";
import type { Terminal } from "./terminal";
import { printTestLine } from "./test-copies";
import { message, Refusal } from "./messages";

export interface Progress {
  readonly viewer: { readonly name: string };
  readonly passes: readonly { readonly lab: string; readonly submissionId: string }[];
  /** A site before release 1.4 sends none. */
  readonly evidence?: EvidenceByLab;
}

interface ListedLab {
  readonly id: string;
  readonly title: string;
  readonly stages?: readonly StageReference[];
}

export async function login(terminal: Terminal, address: string): Promise<void> {
  const site = siteOf(address);
  const page = `${site}/${terminal.lang}/settings#terminal`;
  process.stderr.write(message("askToken", { page })[terminal.lang]);
  const lines = createInterface({ input: process.stdin });
  const token = String((await lines[Symbol.asyncIterator]().next()).value ?? "").trim();
  lines.close();
  if (!/^[\w.-]+$/.test(token)) throw new Refusal(message("badToken", { page }));
  const { viewer } = await ask<Progress>({ site, token }, "/api/progress");
  saveLogin({ site, token });
  terminal.say(message("signedIn", { site, name: viewer.name }));
}

/** Takes the lab from the student's site, or from this installation if they have not signed in. */
export async function get(terminal: Terminal, lab: string, folder: string): Promise<void> {
  const account = savedLogin();
  const { lang } = terminal;
  const id = encodeURIComponent(lab);
  const files = diskFiles(root);
  const kit = account
    ? await ask<LabKit>(account, `/api/labs/${id}?lang=${lang}`)
    : await readLabKit(files, await localLab(lab), localeAmong(await readLanguages(files), lang));
  const saved = account && (await ask<{ draft: DraftText | null }>(account, `/api/drafts/${id}`));
  const kept = writeLab(
    folder,
    kit,
    kit.locale ?? lang,
    saved?.draft ? editedFiles(saved.draft) : {},
  );
  if (account) await updateGoals(account, folder, lab);
  terminal.say(message("got", { folder }));
  if (kept.length > 0) terminal.say(message("kept", { files: kept.join(", ") }));
  else if (saved?.draft) terminal.say(message("fromDraft"));
}

export async function submit(terminal: Terminal, folder: string): Promise<void> {
  const lab = requireLab(folder);
  const account = savedLogin();
  if (!account) throw new Refusal(message("notSignedIn"));
  type Answer = { submission: SubmissionDetail };
  const sent = { lab: lab.id, files: codeIn(folder, lab) };
  const { id, labVersion } = (await ask<Answer>(account, "/api/submissions", sent)).submission;
  terminal.say(
    message("submitted", { page: `${account.site}/${terminal.lang}/progress/submissions/${id}` }),
  );
  if (labVersion !== lab.version) terminal.say(message("outdated", { lab: lab.id }));
  // The server also runs hidden tests, whose titles the folder does not have.
  const { manifest, hiddenTests } = await ask<LabKit>(account, `/api/labs/${lab.id}`);
  for (let pause = 250; ; pause = Math.min(2 * pause, 4_000)) {
    const { submission } = await ask<Answer>(account, `/api/submissions/${id}`);
    const { report } = submission;
    if (submission.passedEarlierVersion) terminal.say(message("labUpdated"));
    if (report) {
      const goals = await fetchGoals(account, folder, manifest);
      const graded = { ...manifest, tests: [...manifest.tests, ...hiddenTests] };
      const { failed } = terminal.report(report, graded, sent.files, goals, id);
      printTestLine(terminal, folder, failed);
      if (report.verdict === "passed") terminal.say(message("passRecorded"));
      return;
    }
    await sleep(pause);
  }
}

export async function status(terminal: Terminal): Promise<void> {
  const account = savedLogin();
  if (!account) {
    if (hasOwnLabs()) console.log(labsInOrder(root).join("\n"));
    return terminal.say(message("notSignedIn"));
  }
  const { viewer, passes, evidence } = await ask<Progress>(account, "/api/progress");
  const { labs } = await ask<{ labs: ListedLab[] }>(account, `/api/labs?lang=${terminal.lang}`);
  const width = Math.max(...labs.map(({ id }) => id.length));
  terminal.say(message("signedIn", { site: account.site, name: viewer.name }));

  let passed = 0;
  for (const { id, title, stages = [] } of labs) {
    const { done, pass, hasPassedSeparately } = computeLabStatus({ id, stages }, evidence ?? {});
    const isPassed = evidence ? pass === "verified" : passes.some(({ lab }) => lab === id);
    if (isPassed) passed += 1;
    const count = message("stagesDone", { done: done.length, all: stages.length })[terminal.lang];
    const note = done.length > 0 && (!isPassed || done.length < stages.length) ? `  ${count}` : "";
    console.log(`  ${isPassed ? "✓" : "·"} ${id.padEnd(width)}  ${title}${note}`);
    if (hasPassedSeparately) console.log(`    ${separateRuns[terminal.lang].run}`);
  }
  terminal.say(message("passedLabs", { passed, total: labs.length }));
}

/** The students' package has no labs, and gets them only from a site. */
function hasOwnLabs(): boolean {
  return existsSync(path.join(root, "labs"));
}

async function localLab(lab: string): Promise<LabManifest> {
  if (!hasOwnLabs()) throw new Refusal(message("notSignedIn"));
  await Promise.all([ensureLabsBuilt(), builtApiTypes()]);
  const manifest = readManifest(lab);
  if (!manifest) throw new Refusal(message("unknownLab", { lab }));
  return manifest;
}
