"use client";
import { type Ref, useCallback, useImperativeHandle, useRef, useState } from "react";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";

type Announce = (text: string) => void;

/** Says something to screen readers without moving the focus. The same words said twice are heard twice. */
export function useAnnouncer(): {
  readonly announce: Announce;
  readonly region: React.ReactNode;
} {
  const say = useRef<Announce>(null);
  const announce = useCallback((text: string) => say.current?.(text), []);
  return { announce, region: <Region ref={say} /> };
}

/** Holds the words itself, so that an announcement renders nothing else. */
function Region({ ref }: { readonly ref: Ref<Announce> }) {
  const [said, setSaid] = useState({ text: "", count: 0 });
  useImperativeHandle(
    ref,
    () => (text) => setSaid((before) => ({ text, count: before.count + 1 })),
    [],
  );
  return (
    <VisuallyHidden role="status" aria-live="polite">
      <span key={said.count}>{said.text}</span>
    </VisuallyHidden>
  );
}
