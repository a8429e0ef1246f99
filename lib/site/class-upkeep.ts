import { keepClassesCurrent } from "@/lib/classes/background";
import { processState } from "@/lib/config/process-state";
import { database } from "@/lib/db";
import { replayUnfinished } from "./assigned-missions";
import { classSite } from "./classes";
import { serverStopping } from "./grading/events";
import { wakeQueue } from "./startup";

export function startClassUpkeep(): void {
  async function replay(signal: AbortSignal): Promise<void> {
    if ((await replayUnfinished(database(), Date.now(), signal)) > 0) await wakeQueue();
  }
  const isPublished = process.env.NODE_ENV === "production" && !processState.preview;
  void keepClassesCurrent(classSite, replay, serverStopping(), isPublished);
}
