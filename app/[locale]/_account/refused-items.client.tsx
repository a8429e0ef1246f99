"use client";

import { type ReactNode, Suspense, useSyncExternalStore } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { noRefusals, refusedItems } from "@/lib/progress/client/items/refusals";
import { lazyPart } from "@/lib/ui/loading/lazy-part";

const RefusalNotice = lazyPart(async () => (await import("./refusal-notice.client")).RefusalNotice);

/** Says on every page that the account has refused some of this browser's work. */
export function RefusedItems({ locale }: { readonly locale: Locale }): ReactNode {
  const refusals = useSyncExternalStore(
    refusedItems.subscribe,
    refusedItems.state,
    () => noRefusals,
  );
  if (refusals.length === 0) return null;
  return (
    <Suspense>
      <RefusalNotice locale={locale} refusals={refusals} />
    </Suspense>
  );
}
