"use client";

import { type ReactNode, useEffect, useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { knownProgress } from "@/lib/progress/client/reader";
import { useViewer } from "@/lib/progress/client/use-reader";

/** The scheduler is loaded only for a reader who has done something that could come back. */
async function findOffer(locale: Locale): Promise<ReactNode> {
  const storage = await (await knownProgress())?.opened;
  const stores = ["answers", "lessons", "stages"] as const;
  const records = await Promise.all(stores.map(async (store) => (await storage?.all(store)) ?? []));
  return records.flat().length > 0 ? (await import("./offer-card")).offerCard(locale) : null;
}

/** Offers today's review in a card that is as wide as its parent. It renders nothing if there is nothing to review. */
export function DailyReviewOffer({ locale }: { readonly locale: Locale }): ReactNode {
  const owner = useViewer()?.id;
  const [found, setFound] = useState<{ owner: string | undefined; card: ReactNode }>();
  useEffect(() => {
    let isCurrent = true;
    function updateOffer(): void {
      if (document.hidden) return;
      findOffer(locale).then(
        (card) => isCurrent && setFound({ owner, card }),
        () => undefined, // The home page works without the offer.
      );
    }
    updateOffer();
    // A phone keeps a tab open for days.
    document.addEventListener("visibilitychange", updateOffer);
    window.addEventListener("online", updateOffer);
    return () => {
      isCurrent = false;
      document.removeEventListener("visibilitychange", updateOffer);
      window.removeEventListener("online", updateOffer);
    };
  }, [locale, owner]);
  return found?.owner === owner ? found?.card : null;
}
