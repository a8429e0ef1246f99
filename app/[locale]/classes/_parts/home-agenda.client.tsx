"use client";

import { Suspense } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { useViewer } from "@/lib/progress/client/use-reader";
import { lazyPart } from "@/lib/ui/loading/lazy-part";
import { useRestoreCount } from "@/lib/ui/loading/use-restore-count";

const Agenda = lazyPart(async () => (await import("./agenda.client")).default);

/** The home page is the same for everyone, so assignments arrive afterwards. Guests load nothing. */
export function HomeAgenda({ locale }: { locale: Locale }) {
  const viewer = useViewer();
  const restoreCount = useRestoreCount();
  return (
    <Suspense>{viewer && <Agenda key={`${viewer.id} ${restoreCount}`} locale={locale} />}</Suspense>
  );
}
