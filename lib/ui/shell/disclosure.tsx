"use client";

import { useEffect, useRef, type ComponentProps } from "react";
import { isComposing } from "../primitives/composing";

/**
 * A native `details` that also closes on Escape, on a press elsewhere and on following a link in
 * it. Without script, only its summary closes it.
 */
export function Disclosure(props: ComponentProps<"details">) {
  const ref = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    const details = ref.current;
    if (!details) return;
    const close = (event: Event) => {
      if (!details.open || (event instanceof KeyboardEvent && isComposing(event))) return;
      const inside = event.target instanceof Node && details.contains(event.target);
      const clickedLink = inside && event.target instanceof Element && event.target.closest("a");
      if (event instanceof KeyboardEvent ? event.key === "Escape" : !inside || clickedLink) {
        details.open = false;
        if (event instanceof KeyboardEvent && inside) details.querySelector("summary")?.focus();
      }
    };
    for (const type of ["click", "keydown"]) document.addEventListener(type, close);
    return () => {
      for (const type of ["click", "keydown"]) document.removeEventListener(type, close);
    };
  }, []);
  return <details {...props} ref={ref} />;
}
