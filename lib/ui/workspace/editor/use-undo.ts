import { useEffect, useEffectEvent, useRef } from "react";
import { isComposing } from "@/lib/ui/primitives/composing";
import { useIsMac } from "../use-keyboard";
import { historyInput, historyKey, stepKind, TextHistory } from "./text-history";
import type { Direction } from "./types";
import { writeText } from "./write-text";

type Field = HTMLInputElement | HTMLTextAreaElement;

/**
 * Undo and redo for a controlled field that the page also writes into: each such write is one step. The field has to call the
 * handlers that this returns.
 */
export function useUndo(
  field: React.RefObject<Field | null>,
  text: string,
  setText: (text: string) => void,
) {
  const mac = useIsMac();
  const history = useRef<TextHistory>(undefined);
  useEffect(() => {
    history.current ??= new TextHistory(text);
    // What was typed is recorded already.
    history.current.record({ text, start: text.length, end: text.length });
  }, [text]);

  function undoOrRedo(direction: Direction): void {
    const step = history.current?.[direction]();
    if (!step || !field.current) return;
    writeText(field.current, step.text, step);
    setText(step.text);
  }

  const onBeforeInput = useEffectEvent((event: Event) => {
    const direction = historyInput(event);
    if (!direction) return;
    event.preventDefault();
    undoOrRedo(direction);
  });
  useEffect(() => {
    const element = field.current;
    const listener = (event: Event) => onBeforeInput(event);
    element?.addEventListener("beforeinput", listener);
    return () => element?.removeEventListener("beforeinput", listener);
  }, [field]);

  return {
    onChange({ target, nativeEvent }: React.ChangeEvent<Field>): void {
      history.current?.record(
        { text: target.value, start: target.selectionStart ?? 0, end: target.selectionEnd ?? 0 },
        stepKind(nativeEvent),
      );
      setText(target.value);
    },
    onKeyDown(event: React.KeyboardEvent): void {
      const direction = !isComposing(event) && historyKey(event, mac);
      if (!direction) return;
      event.preventDefault();
      undoOrRedo(direction);
    },
  };
}
