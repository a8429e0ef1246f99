import { useEffect, useState } from "react";

interface LatestResult<Input, Result> {
  readonly input: Input;
  readonly result: Result;
  /** The result that was shown before this one. */
  readonly before: Result | undefined;
}

/**
 * The latest result of `run`, with its input. It stays until the next one arrives.
 * A figure draws nothing before the first: its controls would move when the picture arrives.
 */
export function useOutcome<Input, Result>(
  run: (input: Input) => Promise<Result>,
  input: Input,
): LatestResult<Input, Result> | undefined {
  const [outcome, setOutcome] = useState<LatestResult<Input, Result>>();
  useEffect(() => {
    let current = true;
    void run(input).then((result) => {
      if (current) setOutcome((last) => ({ input, result, before: last?.result }));
    });
    return () => {
      current = false;
    };
  }, [run, input]);
  return outcome;
}
