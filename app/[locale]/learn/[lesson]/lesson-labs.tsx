import type { ReactNode } from "react";
import type { CourseLab } from "@/lib/content";
import { toStageReference } from "@/lib/contract/split-stages";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import * as trackMessages from "@/lib/i18n/messages/tracks";
import { LabCard } from "@/lib/ui/lesson/lab-card";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { clusterListing } from "../../labs/cluster/listing";
import { LabState } from "./lab-state.client";

/** The lesson's labs as cards, with what the reader has reached in them. */
export function renderLabCards({
  locale,
  lesson,
  labs,
  closing: isAtLessonEnd = false,
}: {
  locale: Locale;
  lesson: string;
  labs: readonly CourseLab[];
  closing?: boolean;
}): { id: string; card: ReactNode }[] {
  const words = messages[locale].lesson.lab;
  const cluster = clusterListing(locale);
  const heading = isAtLessonEnd ? words.closing : words.heading;
  const minutesOf = (lab: Pick<CourseLab, "minutes" | "split">): string =>
    lab.split ? fill(words.split, lab.split) : fill(words.minutes, { minutes: lab.minutes });

  return [...labs, ...(lesson === cluster.lesson ? [cluster] : [])].map((lab) => ({
    id: lab.id,
    card: (
      <LabCard
        key={lab.id}
        href={`/${locale}/labs/${lab.id}`}
        title={lab.title}
        summary={lab.summary}
        heading={heading}
        kind={"isPractice" in lab ? trackMessages[locale].practice : undefined}
        // Beside the lesson's first sentence, the length of a lab would put readers off.
        minutes={isAtLessonEnd ? minutesOf(lab) : undefined}
        open={words.open}
        state={
          <LabState
            lab={{ id: lab.id, stages: "stages" in lab ? lab.stages.map(toStageReference) : [] }}
            verified={<StatusMark status="verified">{words.verified}</StatusMark>}
            passed={<StatusMark status="local">{words.passed}</StatusMark>}
          />
        }
      />
    ),
  }));
}
