import { useSyncExternalStore } from "react";
import { useChosenTrack } from "@/lib/progress/client/chosen-track";
import { currentClasswork, watchClasswork } from "@/lib/progress/client/classwork";
import { useAccountId } from "@/lib/progress/client/use-account-id";
import { useReader } from "@/lib/progress/client/use-reader";
import type { Learner } from "./next-step";

const watchNothing = () => () => {};
const readNothing = () => undefined;

/** The reader's progress, chosen track and classwork, for `nextStep`. */
export function useLearner(): Learner {
  const isSignedIn = useAccountId() !== undefined;
  const classwork = useSyncExternalStore(
    isSignedIn ? watchClasswork : watchNothing,
    isSignedIn ? currentClasswork : readNothing,
    readNothing,
  );
  return { ...useReader(), track: useChosenTrack(), classwork };
}
