import { useMemo, type ReactNode } from "react";
import { WhySiteContext, type WhySite } from "@/cluster/ui/why/site";
import type { Locale } from "@/lib/i18n/locales";
import { solutionUrl } from "../[lab]/solution-url";
import { loadPart } from "./part-source.client";
import type { ClusterUrls } from "./services.client";

interface Props {
  readonly urls: ClusterUrls;
  readonly locale: Locale;
  readonly children: ReactNode;
}

/** Gives the picture of `why` the lessons and the source files that its steps link to. */
export function WhyLinks({ urls, locale, children }: Props): ReactNode {
  const site = useMemo(
    (): WhySite => ({
      lessons: urls.lessons,
      loadPart: (lab, bugs) =>
        loadPart(urls, { solution: solutionUrl(locale, lab) }, locale, lab, bugs),
      async loadPublished(path) {
        const response = await fetch(`${urls.assets}/${path}`);
        if (!response.ok) throw new Error(`${path} could not be fetched: ${response.status}`);
        return response.text();
      },
    }),
    [urls, locale],
  );
  return <WhySiteContext value={site}>{children}</WhySiteContext>;
}
