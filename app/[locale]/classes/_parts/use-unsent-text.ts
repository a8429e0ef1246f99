import { useState } from "react";

/** Only a browser writes here. The texts last as long as its page. */
const unsentTexts = new Map<string, string>();

/** A message that is being written. It survives when a refresh or a change of layout mounts its form again. */
export function useUnsentText(key: string): readonly [string, (text: string) => void] {
  const [text, setText] = useState(() => unsentTexts.get(key) ?? "");
  function type(typed: string): void {
    unsentTexts.set(key, typed);
    setText(typed);
  }
  return [text, type];
}
