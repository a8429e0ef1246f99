import type { ReactNode } from "react";
import { getCourse } from "@/lib/content";
import type { FinaleId } from "@/lib/contract/finale";
import { trackSummaryPath } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/next-step";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import { ExceptOnTracks, OnTracks } from "./on-tracks";

interface Props {
  readonly locale: Locale;
  readonly finale: FinaleId;
}

/** Leads from a finale to the summary of a track that ends with it: the reader's, or else the first. */
export async function SummaryButton({ locale, finale }: Props): Promise<ReactNode> {
  const { tracks } = await getCourse(locale);
  const [first, ...others] = tracks
    .filter(({ ending }) => ending?.kind === "finale" && ending.id === finale)
    .map(({ id }) => id);
  if (first === undefined) return null;
  const renderButton = (track: string): ReactNode => (
    <NextButtons
      next={{ label: messages[locale].summary, href: trackSummaryPath(locale, track) }}
    />
  );
  return (
    <>
      <ExceptOnTracks ids={others}>{renderButton(first)}</ExceptOnTracks>
      {others.map((id) => (
        <OnTracks key={id} ids={[id]}>
          {renderButton(id)}
        </OnTracks>
      ))}
    </>
  );
}
