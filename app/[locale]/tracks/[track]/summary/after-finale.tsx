import type { ReactNode } from "react";
import { Onward } from "@/cluster/ui/finale/onward";
import { findOutline } from "@/cluster/ui/finale/outlines";
import { listFinaleLabs } from "@/lib/contract/finale";
import type { Track } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import { readFinaleSetup } from "../../../labs/cluster/finale/finale-setup";
import { withoutMissingLessons } from "../../../labs/cluster/finale/offered-outline";
import { CodeDownload, OtherLabs } from "./after-finale.client";

interface Props {
  readonly locale: Locale;
  readonly track: Track;
}

/** Offers the code that a track's finale runs, the finale's advice, and its labs that the track leaves out. */
export async function AfterFinale({ locale, track: { ending, steps } }: Props): Promise<ReactNode> {
  if (ending?.kind !== "finale") return null;

  const setup = await readFinaleSetup(ending.id, locale);
  const outline = findOutline(ending.id);
  const leftOut = listFinaleLabs(ending.id, ending.chapter).filter(
    (lab) => !steps.some(({ kind, id }) => kind === "lab" && id === lab),
  );
  return (
    <>
      <CodeDownload setup={setup} />
      {outline && <Onward outline={await withoutMissingLessons(outline, locale)} locale={locale} />}
      <OtherLabs locale={locale} labs={setup.labs.filter(({ id }) => leftOut.includes(id))} />
    </>
  );
}
