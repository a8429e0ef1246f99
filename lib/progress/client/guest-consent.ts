/** Decides whether the work that guests have left in this browser belongs to the signed-in person. */
import { isMissionLab, missionStages } from "@/lib/contract/mission";
import { isUntouched } from "./guest-drafts";
import { type GuestWork, setGuestQuestion } from "./guest-question";
import { recoverBufferedEdits } from "./merge-guest";
import {
  currentSession,
  guestAnswer,
  isOwnerCurrent,
  noteGuestAnswer,
  subscribeToOwner,
} from "./page-owner";
import { openStorage, type Storage } from "./storage";
import { loadStageRecords } from "./stored-evidence";

/** The session in which this page's question was closed. The next page asks again. */
let postponedIn: string | undefined;

/** Asks the signed-in person and waits for the answer, unless {@link guestAnswer} already has one. */
export async function ownsGuestWork(guest: Storage): Promise<boolean> {
  const session = currentSession();
  const isOpen = (): boolean =>
    isOwnerCurrent() && currentSession() === session && guestAnswer() === undefined;

  if (isOpen() && postponedIn !== session) {
    const work = await describeWork(guest);
    const isOwn = work ? await ask(work, isOpen) : false;
    if (isOwn === undefined) postponedIn = session;
    else if (isOpen()) noteGuestAnswer(isOwn);
  }

  return isOwnerCurrent() && guestAnswer() === true;
}

/** Returns undefined if guests have left no work in this browser. */
export async function findGuestWork(): Promise<GuestWork | undefined> {
  const guest = await openStorage(null);
  try {
    await recoverBufferedEdits(guest);
    return await describeWork(guest);
  } finally {
    guest.close();
  }
}

/** Withdraws the question if another tab answers it, or if the session changes. */
function ask(work: GuestWork, isOpen: () => boolean): Promise<boolean | undefined> {
  return new Promise((resolve) => {
    function answer(isOwn: boolean | undefined): void {
      unsubscribe();
      setGuestQuestion(undefined);
      resolve(isOwn);
    }
    function check(): void {
      if (!isOpen()) answer(undefined);
    }

    const unsubscribe = subscribeToOwner(check);
    setGuestQuestion({ work, answer });
    check();
  });
}

/** Returns undefined if there is nothing to ask about. */
async function describeWork(guest: Storage): Promise<GuestWork | undefined> {
  const [drafts, copies, stages, lessons, answers, reviews, attempts, items] = await Promise.all([
    guest.all("drafts"),
    guest.all("kept"),
    loadStageRecords(guest),
    guest.all("lessons"),
    guest.all("answers"),
    guest.all("reviews"),
    guest.all("attempts"),
    guest.all("items"),
  ]);
  const code = [...drafts.filter((draft) => !isUntouched(draft)), ...copies];
  const labStages = stages.filter(({ lab }) => lab !== missionStages && !isMissionLab(lab));
  const texts = items.filter(({ text }) => text !== null);
  const played = attempts.filter(({ text }) => text !== null);
  const counts = {
    labs: new Set([...code, ...labStages].map(({ lab }) => lab)).size,
    lessons: lessons.length,
    answers: answers.length,
    attempts: played.length,
    hasMore: texts.length + reviews.length > 0 || stages.length > labStages.length,
  };
  if (!Object.values(counts).some(Boolean)) return undefined;

  const times = [
    ...[...code, ...played, ...texts].map(({ savedAt }) => savedAt),
    ...stages.map(({ doneAt }) => doneAt),
    ...lessons.map(({ readAt }) => readAt),
    ...answers.map(({ answeredAt }) => answeredAt),
  ];
  return { ...counts, changedAt: Math.max(0, ...times) };
}
