"use client";

import { useLayoutEffect } from "react";
import type { Reader } from "@/lib/progress/client/reader";
import { useReader } from "@/lib/progress/client/use-reader";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import { countDone, type CourseIds } from "@/lib/ui/progress/done";
import { Tally, type TallyText } from "@/lib/ui/progress/tally";

/** An account alone does not count: on a private site, every newcomer has one. */
function isReturning({ lessons, evidence, lab }: Reader): boolean {
  return [lessons, Object.keys(evidence), lab].some(({ length }) => length > 0);
}

/**
 * A returning learner's totals. The head's script sets `data-returning` before the first paint, and this component keeps it
 * current, for a learner who comes back to the home page without loading the document again.
 */
export function ReturningTally({ ids, text }: { ids: CourseIds; text: TallyText }) {
  const reader = useReader();
  const isKnown = useHydrated();
  const returns = isReturning(reader);
  useLayoutEffect(() => {
    if (isKnown) document.documentElement.toggleAttribute("data-returning", returns);
  }, [isKnown, returns]);
  const counts = countDone(ids, { read: reader.lessons, evidence: reader.evidence });
  return (
    <div data-known={isKnown}>
      <Tally counts={counts} text={text} />
    </div>
  );
}
