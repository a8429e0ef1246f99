"use client";
import { Maximize } from "lucide";
import { type ReactNode, useMemo } from "react";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { storyMessages } from "@/lib/i18n/messages/trace-story";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Icon } from "@/lib/ui/primitives/icon";
import { momentAt } from "../model/moment";
import { modelOf } from "../model/trace-model";
import { SafePicture } from "../parts/safe-picture";
import type { RunSummaryProps } from "../run-summary";
import viewer from "../trace-viewer.module.css";
import { number } from "../words/format";
import { findFailingEvent } from "./has-story";
import { StoryLines } from "./story-lines";
import { StoryPicture } from "./story-picture";
import styles from "./story.module.css";
import { tellStory } from "./tell-story";

/** A long run in a narrow column: a few of its events, as sentences and as a picture. */
export function StorySummary(props: RunSummaryProps): ReactNode {
  const { trace, focus: reportedFocus, locale, lens, failure, story, schedule } = props;
  const words = traceMessages[locale];
  const { model, focus, lines } = useMemo(() => {
    const model = modelOf(trace);
    const focus = findFailingEvent({ trace, focus: reportedFocus, lens });
    const lines = tellStory({ model, locale, lens }, { failure, focus, story, schedule });
    return { model, focus, lines };
  }, [trace, reportedFocus, locale, lens, failure, story, schedule]);

  const last = model.size - 1;
  const wrongIndex = lines.findLast(({ tone }) => tone === "wrong")?.index;
  // Lanes show which process a fault hit. Without faults, a lab's own picture says more.
  const needsLanes = story !== undefined || lines.some(({ tone }) => tone === "fault");
  const Picture = lens?.inlinePicture && !needsLanes ? lens.Picture : undefined;
  const showsEnd = focus === undefined || (lens?.pictureAtEnd === true && focus !== reportedFocus);
  const pictured = showsEnd ? last : focus;

  return (
    <div
      role="group"
      data-story
      translate="no"
      className={classNames("notranslate", styles.story)}
      aria-label={words.title}
    >
      <StoryLines lines={lines} locale={locale} />
      {wrongIndex !== undefined && props.renderSource?.(trace.events[wrongIndex]!)}
      {Picture ? (
        <figure className={viewer.moment}>
          <figcaption>{showsEnd ? words.moment.end : words.moment.focus}</figcaption>
          <SafePicture
            of={Picture}
            moment={momentAt(model, pictured)}
            before={pictured > 0 ? momentAt(model, pictured - 1) : undefined}
            locale={locale}
          />
        </figure>
      ) : (
        <StoryPicture lines={lines} locale={locale} lens={lens} />
      )}
      <div className={styles.rest}>
        <Button size="small" onClick={() => props.onEnlarge(wrongIndex ?? focus ?? last)}>
          <Icon of={Maximize} size={16} /> {words.enlarge}
        </Button>
        <p className={viewer.note}>
          {storyMessages[locale].omitted(number(model.size, locale), trace.truncated)}
        </p>
      </div>
    </div>
  );
}
