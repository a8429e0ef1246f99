import { parseBreakItId } from "@/lib/contract/break-it";
import { type Evidence, type EvidenceByLab, groupEvidence } from "@/lib/contract/evidence";
import { findMissionPass, isMissionLab, missionStages } from "@/lib/contract/mission";
import { stepKey } from "@/lib/contract/track";
import { ownsGuestWork } from "./guest-consent";
import { call } from "./http";
import { sharedCheckMs } from "./items/account-items";
import { currentSession, noteSessionValid, noteWorkOpened, pageOwner } from "./page-owner";
import { sendUnsentDrafts } from "./unsent-drafts";
import { browserProgress, type OwnedProgress, type ServerProgress } from "./progress";
import { currentReader, noteReader, type Reader } from "./reader";
import { updateTrack } from "./stored-track";

/**
 * The account's progress is requested at most this often, and not for each page. Work from another
 * device may therefore be missing for this long.
 */
const askAgainMs = 60_000;
/** How many finished steps are remembered. The newest one may be outside the reader's track. */
const recentSteps = 5;

interface AccountNews extends ServerProgress {
  readonly viewer: NonNullable<Reader["viewer"]>;
}

let ownerProgress: OwnedProgress | undefined;
/** The latest list of the account's drafts, until it has been compared with this browser's. */
let accountDrafts: ServerProgress["drafts"];
let asking: Promise<Asked> | undefined;
let exchanging: Promise<OwnedProgress> | undefined;
let verifying: Promise<void> | undefined;

interface Asked {
  /** Settles when this browser has stored the account's progress. */
  readonly taken: Promise<void>;
}

/** The records of whoever reads this page. Waits for the server only where this browser does not know who that is. */
export async function openRecords(): Promise<OwnedProgress> {
  if (ownerProgress?.owner !== pageOwner() && currentReader().viewer === undefined)
    await askAccount();
  return getOwnerProgress();
}

/**
 * The reader's records, merged with the account's. If the server does not respond, they are only
 * this browser's.
 */
export function exchangedRecords(): Promise<OwnedProgress> {
  return (exchanging ??= exchange().finally(() => {
    exchanging = undefined;
  }));
}

/** Sends everything that this browser has and the account lacks. Resolves to whether it arrived. */
export async function sendUnsent(): Promise<boolean> {
  const progress = await exchangedRecords();
  await progress.mergeGuest();
  const listed = accountDrafts;
  accountDrafts = undefined;
  const exchangingItems = progress.accountItems?.exchange(sharedCheckMs);
  const areDraftsSent = await sendUnsentDrafts(progress, listed);
  const isProgressSent = await progress.push();
  const areItemsSent = (await exchangingItems)?.isSent ?? true;
  return areDraftsSent && isProgressSent && areItemsSent;
}

/** Sends the completed missions that the server has not verified. Only a reader with one loads the code. */
export function sendUnverified(): Promise<void> {
  async function send(): Promise<void> {
    const progress = await exchangedRecords();
    const { evidence } = currentReader();
    const isUnverified = ({ stage }: Evidence) => findMissionPass(stage, evidence) !== "verified";
    if (!evidence[missionStages]?.some(isUnverified)) return;
    await (await import("./unverified-missions")).verifyMissions(progress, evidence);
  }

  return (verifying ??= send().finally(() => {
    verifying = undefined;
  }));
}

/** Stores the track that the reader has just chosen. */
export async function storeTrack(): Promise<void> {
  await updateTrack(await openRecords());
}

async function exchange(): Promise<OwnedProgress> {
  const { session, askedAt } = currentReader();
  if (session !== "" && Date.now() - askedAt > askAgainMs) await (await askAccount()).taken;
  const progress = getOwnerProgress();
  await summarize(progress);
  return progress;
}

function getOwnerProgress(): OwnedProgress {
  const owner = pageOwner();
  if (ownerProgress?.owner === owner) return ownerProgress;
  noteWorkOpened();
  const onChange = (): void => void summarize(progress);
  const progress = browserProgress(owner, { ownsGuestWork, onChange });
  return (ownerProgress = progress);
}

/** Requests the signed-in user and their progress. Concurrent calls share one request. */
function askAccount(): Promise<Asked> {
  return (asking ??= ask().finally(() => {
    asking = undefined;
  }));
}

async function ask(): Promise<Asked> {
  const session = currentSession();
  const answer = await call<AccountNews>(fetch, "GET", "/api/progress");
  const askedAt = Date.now();
  if (answer.kind === "ok") noteSessionValid();
  const isRefused = answer.kind === "problem" && answer.body.code === "sign-in-required";
  if (isRefused && currentSession() === session) noteReader({ viewer: null, askedAt });
  if (answer.kind !== "ok" || answer.value.viewer.id !== pageOwner())
    return { taken: Promise.resolve() };
  const { viewer, evidence, drafts } = answer.value;
  accountDrafts = drafts;
  // The account may lack a pass of this browser, but it alone decides what is verified.
  const inBrowser = filterBySource("browser", currentReader().evidence);
  noteReader({ viewer, evidence: groupEvidence([...Object.entries(evidence), ...inBrowser]) });
  const progress = getOwnerProgress();
  const taken = progress.take(answer.value).then(
    () => noteReader({ askedAt }),
    () => undefined, // The browser could not store it: the next page asks again.
  );
  return { taken };
}

function filterBySource(source: Evidence["source"], all: EvidenceByLab): [string, Evidence[]][] {
  return Object.entries(all).map(([lab, passes]) => [
    lab,
    passes.filter((pass) => pass.source === source),
  ]);
}

/** The step that a pass belongs to. */
function getStepKey(lab: string, stage: string): string {
  if (lab === missionStages) return stepKey("mission", stage);
  const exercise = parseBreakItId(lab);
  return exercise ? stepKey("break-it", exercise.lab) : stepKey("lab", lab);
}

/** Updates the `Reader`, which pages render, from the stored records. */
async function summarize(progress: OwnedProgress): Promise<void> {
  const reading = [progress.lessonsRead(), progress.loadEvidence(), updateTrack(progress)] as const;
  // If the storage fails, the last summary stays, and new records can still go to the account.
  const records = await Promise.all(reading).catch(() => undefined);
  if (!records || progress !== ownerProgress) return;
  const [lessonsRead, inBrowser] = records;
  const onServer = filterBySource("server", currentReader().evidence);
  const evidence = groupEvidence([...Object.entries(inBrowser), ...onServer]);
  const passes = Object.entries(evidence)
    .filter(([lab]) => !isMissionLab(lab))
    .flatMap(([lab, all]) => all.map(({ stage, at }) => ({ lab, stage, at })))
    .sort((a, b) => b.at - a.at);
  const finished = [
    ...[...lessonsRead].map(([lesson, at]) => ({ key: stepKey("lesson", lesson), at })),
    ...passes.map(({ lab, stage, at }) => ({ key: getStepKey(lab, stage), at })),
  ].sort((a, b) => b.at - a.at);
  const trackStart = currentReader().chosenTrack?.startedAt ?? 0;
  const sinceStart = finished.filter(({ at }) => at >= trackStart);
  noteReader({
    recent: [...new Set(sinceStart.map(({ key }) => key))].slice(0, recentSteps),
    doneAt: finished[0]?.at ?? 0,
    lessons: [...lessonsRead.keys()],
    evidence,
    // If this browser knows no last lab, the newest pass names one. It may be another device's.
    lab: currentReader().lab || (passes[0]?.lab ?? ""),
  });
}
