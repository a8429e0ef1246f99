import { useCallback, useRef, useState } from "react";
import type { QuizKey } from "./types";

/** Resolves to null while an exam withholds the answers. */
export type LoadQuizKey = () => Promise<QuizKey | null>;

type KeyResult = QuizKey | "withheld" | "notLoaded";

/** Returns the latest result, and a function that loads the key unless it has it already. */
export function useQuizKey(load: LoadQuizKey): [KeyResult | undefined, () => Promise<KeyResult>] {
  const [result, setResult] = useState<KeyResult>();
  const latest = useRef<{ load: LoadQuizKey; result: Promise<KeyResult> }>(undefined);

  const request = useCallback(async () => {
    if (latest.current?.load !== load) {
      const result = load().then(
        (key): KeyResult => key ?? "withheld",
        (): KeyResult => "notLoaded",
      );
      latest.current = { load, result };
    }
    const loaded = await latest.current.result;
    if (typeof loaded === "string") latest.current = undefined;
    setResult(loaded);
    return loaded;
  }, [load]);

  return [result, request];
}
