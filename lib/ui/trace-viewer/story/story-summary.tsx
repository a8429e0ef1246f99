"use client";
import { type ReactNode, useMemo } from "react";
import { storyMessages } from "@/lib/i18n/messages/trace-story";
import { classNames } from "@/lib/ui/primitives/class-names";
import type { Telling } from "./event-line";
import type { FailedRun } from "./failed-run";
import { StoryLines } from "./story-lines";
import { StoryPicture } from "./story-picture";
import styles from "./story.module.css";
import { tellStory } from "./tell-story";

interface Props extends Telling {
  readonly run: FailedRun;
}

/** The events that led to a failure, as sentences and as a picture. */
export function StorySummary({ run, model, locale, lens }: Props): ReactNode {
  const lines = useMemo(() => tellStory({ model, locale, lens }, run), [run, model, locale, lens]);
  if (lines.length === 0) return null;

  return (
    <div
      role="group"
      data-story
      translate="no"
      className={classNames("notranslate", styles.story)}
      aria-label={storyMessages[locale].title}
    >
      <StoryLines lines={lines} locale={locale} />
      <StoryPicture lines={lines} locale={locale} lens={lens} />
    </div>
  );
}
