"use client";
import { useEffect, useState } from "react";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import { traceMessages } from "@/lib/i18n/messages/trace";
import type { Trace } from "@/lib/sim";
import type { ScenarioAction } from "@/lib/sim/scenario";
import type { TraceLens } from "./lens";
import { modelOf, type TraceModel } from "./model/trace-model";
import { Segments } from "./parts/segments";
import { scheduleAction, type UnscheduledAction } from "./scenario/actions";
import { Running } from "./scenario/running";
import styles from "./scenario/scenario.module.css";
import type { Plan } from "./scenario/steps";
import type { Tab } from "./scenario/tools";

/** A moment of a story, and the sentence that tells what has happened since the step before. */
export interface StoryStep {
  /** Virtual time in ms. */
  readonly at: number;
  /** Divides one instant into steps: this one ends before the first note at `at` whose text starts so. */
  readonly beforeNote?: string;
  readonly text: Text;
  /** The figure shows this step until it is played. Otherwise it shows the last one. */
  readonly isOpening?: boolean;
}

/** A prepared sequence of actions. The reader can watch it, or add actions of their own. */
export interface Story {
  readonly id: string;
  readonly title: Text;
  /** What to watch for, in a sentence or two. */
  readonly text?: Text;
  readonly actions: readonly ScenarioAction[];
  /** Up to six steps, in order. Without them, the figure tells the actions, the faults, and the states that the lens has sentences for. */
  readonly steps?: readonly StoryStep[];
  /** For a story without steps: the virtual time in ms at which it opens. The default is the first change of a state. */
  readonly startAt?: number;
}

/** A button of the figure's own. It adds `{ at: now, kind: "custom", id }` to the actions, with `process` if it is there `for` each process. */
export interface ScenarioButton {
  readonly id: string;
  readonly label: Text;
  /** Processes that the button is offered for, one each; without it there is one button that names none. */
  readonly for?: readonly string[];
}

export interface ScenarioFigureProps {
  readonly locale: Locale;
  /**
   * Runs the whole simulation from the start to `until` (virtual ms) with these actions and returns its trace. Pure: the same arguments
   * give the same trace, and a longer run begins with a shorter one's events. An error that a component throws belongs into the trace, not to the caller.
   */
  readonly run: (actions: readonly ScenarioAction[], until: number) => Trace | Promise<Trace>;
  /** At least one; the first is shown at once. */
  readonly stories: readonly [Story, ...Story[]];
  readonly lens?: TraceLens | undefined;
  /** Set this if the lens's picture leaves no room for the timeline below it. The timeline then gets a tab. */
  readonly tallPicture?: boolean;
  /** What a reader may crash, pause and cut off; every process of the trace unless given. */
  readonly processes?: readonly string[];
  /** Which faults are offered; all unless given. */
  readonly faults?: readonly ("crash" | "pause" | "cut")[];
  readonly buttons?: readonly ScenarioButton[];
  /** Virtual milliseconds a second when played, at first; 100 unless given. */
  readonly speed?: number;
  /** Virtual time in ms that a reader may reach; 10,000 unless given. */
  readonly limit?: number;
}

/**
 * A simulation in a lesson. It opens as a picture with its stories and Play. Behind one button, the
 * reader can disturb it at any moment, and read its trace.
 */
export function ScenarioFigure(props: ScenarioFigureProps) {
  const { stories, locale, run, speed = 100, limit = 10_000 } = props;
  const words = traceMessages[locale].scenario;
  const [request, setRequest] = useState<RunRequest>(() => requestFor(stories[0]));
  const [recorded, setRecorded] = useState<RecordedRun | "failed">();
  const [isOpen, setOpen] = useState(false);
  const [tab, setTab] = useState<Tab>("actions");
  const { story } = request;

  useEffect(() => {
    let isStale = false;
    const record = async () => {
      try {
        const trace = await run(request.actions, limit);
        if (!isStale) setRecorded({ model: modelOf(trace), request });
      } catch {
        if (!isStale) setRecorded("failed");
      }
    };
    void record();
    return () => {
      isStale = true;
    };
  }, [run, request, limit]);

  function choose(id: string): void {
    const chosen = stories.find((each) => each.id === id) ?? stories[0];
    // A reader who has the actions open wants to take part from the beginning.
    setRequest(isOpen ? restart(chosen) : requestFor(chosen));
  }

  function act(action: UnscheduledAction, now: number): void {
    setRequest((before) => {
      const { actions, at } = scheduleAction(before.actions, action, now);
      const takenOverAt = Math.min(at, before.takenOverAt ?? Infinity);
      return { ...before, actions, takenOverAt, resumeAt: at };
    });
  }

  if (recorded === undefined) {
    return (
      <p role="status" className={styles.waiting}>
        {words.waiting}
      </p>
    );
  }

  return (
    <div className={styles.figure}>
      {stories.length > 1 && (
        <Segments
          label={words.stories}
          className={styles.stories}
          value={story.id}
          options={stories.map(({ id, title }) => [id, title[locale]] as const)}
          onChange={choose}
        />
      )}
      {recorded === "failed" ? (
        <p role="alert">{words.broken}</p>
      ) : (
        <Running
          {...props}
          key={recorded.request.story.id}
          model={recorded.model}
          plan={recorded.request}
          resumeAt={recorded.request.resumeAt}
          speed={speed}
          limit={limit}
          isOpen={isOpen}
          onOpen={setOpen}
          tab={tab}
          onTab={setTab}
          onReset={() => setRequest(restart(story))}
          onDo={act}
        />
      )}
    </div>
  );
}

/** A run to simulate. */
interface RunRequest extends Plan {
  /** The virtual time at which the reader continues, where that is not the story's opening. */
  readonly resumeAt?: number | undefined;
}

interface RecordedRun {
  readonly model: TraceModel;
  readonly request: RunRequest;
}

function requestFor(story: Story): RunRequest {
  return { story, actions: story.actions };
}

function restart(story: Story): RunRequest {
  return { ...requestFor(story), resumeAt: story.steps?.[0]?.at ?? story.startAt ?? 0 };
}
