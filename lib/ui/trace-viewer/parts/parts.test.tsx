import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, it } from "vitest";
import { traceMessages } from "@/lib/i18n/messages/trace";
import type { TraceLens } from "../lens";
import { momentAt } from "../model/moment";
import { traceOf } from "../model/testing";
import { modelOf } from "../model/trace-model";
import { RunSummary } from "../run-summary";
import { EventCard } from "./event-card";
import { Marks } from "./help";
import { FailureSummary } from "../failure-summary";
import { FaultNote } from "./fault-note";
import { States } from "./states";

/** What a reader sees: the text, without marks. */
const text = (markup: string) =>
  markup
    .replace(/<[^>]+>/g, " ")
    .replace(/\s+/g, " ")
    .replaceAll("&quot;", '"')
    .trim();

const model = modelOf(
  traceOf(
    ["n1", "n2"],
    [
      [0, "n1", "start"],
      [0, "n2", "start"],
      [5, "n1", "state", 0, { term: 1, role: "follower" }],
      [9, "n1", "timer", 0, { name: "election" }],
      [9, "n1", "send", 3, { to: "n2", message: { type: "Vote" } }],
      [9, "n1", "state", 3, { term: 2, role: "candidate" }],
      [12, "n2", "deliver", 4, { from: "n1" }],
      [13, "n2", "crash", -1, { unsynced: 0 }],
    ],
  ),
);
const nothing = new Set<string>();

it("shows the value that a failure names, also if no other was expected", () => {
  const message = { en: "Candidates that it voted for", zh: "得到它选票的 Candidate" };
  const failure = { code: "assertion", message, actual: "n2, then n3" } as const;
  const summary = text(renderToStaticMarkup(<FailureSummary failure={failure} locale="en" />));
  expect(summary).toContain("n2, then n3");
});

describe("the schedule of a failure", () => {
  const schedule = {
    seed: 42,
    processes: ["n1", "n2"],
    until: 5000,
    faults: [{ kind: "crash", at: 100, for: 50, process: "n2" } as const],
  };

  it("is told in sentences, with the seed that replays it", () => {
    expect(
      text(
        renderToStaticMarkup(
          <FaultNote model={model} lens={undefined} schedule={schedule} locale="en" />,
        ),
      ),
    ).toContain(
      "At 100 ms, n2 crashes, and restarts at 150 ms. Processes: n1, n2 · Runs until 5,000 ms · Seed 42",
    );
    expect(
      text(
        renderToStaticMarkup(
          <FaultNote model={model} lens={undefined} schedule={schedule} locale="zh" />,
        ),
      ),
    ).toContain("100 ms：n2 崩溃，在 150 ms 重启。");
  });

  it("lists the faults that happened, where the report has them", () => {
    const happened = [{ kind: "pause", at: 7, for: 2, process: "n1" } as const];
    const note = (
      <FaultNote model={model} lens={undefined} schedule={{ ...schedule, happened }} locale="en" />
    );
    expect(text(renderToStaticMarkup(note))).toContain(
      "failure From 7 ms to 9 ms, n1 is paused. Processes",
    );
  });

  it("says that it fails without any, where it does", () => {
    expect(
      text(
        renderToStaticMarkup(
          <FaultNote
            model={model}
            lens={undefined}
            schedule={{ ...schedule, faults: [] }}
            locale="en"
          />,
        ),
      ),
    ).toContain(traceMessages.en.schedule.none);
  });
});

describe("the chosen event", () => {
  const card = (at: number, until = Infinity) =>
    text(
      renderToStaticMarkup(
        <EventCard
          model={model}
          at={at}
          locale="en"
          lens={undefined}
          focus={6}
          focusIsEnd={false}
          compact={false}
          until={until}
          onGo={() => undefined}
        />,
      ),
    );

  it("says what led to it and what came of it, and whether it broke the rule", () => {
    expect(card(6)).toMatch(
      /This is where it went wrong 12 ms n2 receives Vote from n1.*Caused by.*n1 sends Vote to n2.*timer “election” fires/,
    );
    expect(card(3)).toMatch(/Led to.*n1 sends Vote.*n1 is now/);
  });

  it("knows nothing of what has not happened yet", () => {
    expect(card(4)).toContain("it arrives 3 ms later");
    expect(card(4, 10)).toContain("it is in flight");
    expect(card(4, 10)).not.toContain("n2 receives Vote");
  });
});

describe("states", () => {
  const states = (at: number, before: number, pinned: boolean) =>
    text(
      renderToStaticMarkup(
        <States
          model={model}
          moment={momentAt(model, at)}
          before={momentAt(model, before)}
          pinned={pinned}
          hidden={nothing}
          locale="en"
        />,
      ),
    );

  it("mark in words what the event has changed, and who is down", () => {
    expect(states(5, 4, false)).toMatch(/term 2 changed role candidate changed/);
    expect(states(7, 6, false)).toMatch(/term 2 role candidate n2 down/);
  });

  it("show what was before, compared with a pinned moment", () => {
    expect(states(7, 2, true)).toMatch(/term 2 was 1 role candidate was follower/);
  });
});

describe("a run in a narrow column", () => {
  const lens: TraceLens = { Picture: ({ moment }) => `[${moment.time}]`, inlinePicture: true };
  const summary = (focus: number) =>
    text(
      renderToStaticMarkup(
        <RunSummary
          run={{ trace: model.trace, traceFocus: focus }}
          trace={model.trace}
          locale="en"
          lens={lens}
          isDrawn
        />,
      ),
    );

  it("is one sentence, and the lab's picture of that moment", () => {
    expect(summary(6)).toMatch(
      /^This is where it went wrong n2 receives Vote from n1, sent 3 ms earlier At that moment \[12\]$/,
    );
  });

  it("does not blame the last event where no mistake is known", () => {
    expect(summary(7)).toBe("When the test ended [13]");
  });
});

it("the legend names the marks of this run, and no others", () => {
  expect(text(renderToStaticMarkup(<Marks trace={model.trace} locale="en" />))).toBe(
    "message start crash state change timer",
  );
});
