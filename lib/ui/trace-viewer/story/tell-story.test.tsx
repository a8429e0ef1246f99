import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, it } from "vitest";
import type { NamedEvent } from "@/lib/contract/story";
import type { Locale } from "@/lib/i18n/locales";
import { type Json, Simulation } from "@/lib/sim";
import { modelOf } from "../model/trace-model";
import { RunSummary } from "../run-summary";
import { hasStory } from "./has-story";
import { tellStory } from "./tell-story";

/** A lock service that forgets its holder in a crash, beside two processes that only chatter. */
function runForgetfulLock(): Simulation {
  const sim = new Simulation({ seed: 1 });
  const holders: string[] = [];
  sim.spawn("lock", ({ net }) => {
    let isHeld = false;
    return {
      onMessage(from: string) {
        if (!isHeld) net.send(from, { type: "Granted" });
        isHeld = true;
      },
    };
  });
  for (const [name, delay] of Object.entries({ a: 10, b: 200 })) {
    sim.spawn(name, ({ net, timers }) => ({
      onStart: () => timers.set("want", delay),
      onTimer: () => net.send("lock", { type: "Acquire" }),
      onMessage: () => void holders.push(name),
    }));
  }
  sim.spawn("x", ({ net, timers }) => ({
    onStart: () => timers.set("tick", 5),
    onTimer() {
      net.send("y", { type: "Chatter" });
      timers.set("tick", 5);
    },
  }));
  sim.spawn("y", () => ({}));

  sim.inject([
    { kind: "crash", process: "lock", at: 50, for: 20 },
    { kind: "pause", process: "y", at: 100, for: 20 },
  ]);
  sim.invariant("one holder", () => (holders.length > 1 ? holders.join(" and ") : undefined));
  expect(() => sim.runSync({ until: 1_000 })).toThrow("one holder");
  return sim;
}

function tell(sim: Simulation, story?: readonly NamedEvent[], locale: Locale = "en"): string[] {
  const telling = { model: modelOf(sim.trace()), locale, lens: undefined };
  const run = { failure: undefined, focus: sim.failure?.event, story, schedule: undefined };
  return tellStory(telling, run).map(({ text }) => text);
}

describe("without named events", () => {
  it("tells the failing event's causes, and only the faults that hit those processes", () => {
    expect(tell(runForgetfulLock())).toEqual([
      "lock crashes. It restarts at 70 ms",
      "b: timer “want” fires",
      "b sends Acquire to lock",
      "lock sends Granted to b",
      "The invariant “one holder” is violated: a and b",
    ]);
  });

  it("tells the same events in Chinese", () => {
    expect(tell(runForgetfulLock(), undefined, "zh")).toEqual([
      "lock 崩溃，在 70 ms 重启",
      "b：定时器“want”到期",
      "b 向 lock 发送 Acquire",
      "lock 向 b 发送 Granted",
      "违反规则“one holder”：a and b",
    ]);
  });

  /** A client that asks three times, and a server that responds to each request. */
  function runRequests(prepare: (sim: Simulation) => void): Simulation {
    const sim = new Simulation({ seed: 1 });
    sim.spawn("server", ({ net }) => ({
      onMessage: (from: string, message: Json) =>
        net.send(from, { type: "Busy", id: (message as { id: number }).id }),
    }));
    const client = sim.client("client");
    prepare(sim);
    sim.note("ask three times");
    for (let id = 1; id <= 3; id++) {
      client.send("server", { type: "Ask", id });
      sim.advanceSync(500);
    }
    return sim;
  }

  it("tells a wrong result by the test's action, and counts what repeats", () => {
    expect(tell(runRequests(() => undefined))).toEqual([
      "The test: ask three times",
      "client sends Ask to server, and gets Busy (3 times, until 1,000 ms)",
    ]);
  });

  it("does not say that a lost response arrived", () => {
    const lines = tell(runRequests((sim) => sim.link("server", "client", { loss: 1 })));
    expect(lines.slice(1)).toEqual([
      "client sends Ask to server (3 times, until 1,000 ms)",
      "Busy from server to client is lost in transit (3 times, until 1,001 ms)",
    ]);
  });

  it("tells a slow message when it arrives, directly before its consequence", () => {
    const lines = tell(runRequests((sim) => sim.link("client", "server", { delay: 1_200 })));
    expect(lines.slice(1)).toEqual([
      "server receives Ask from client",
      "server sends Busy to client",
    ]);
  });
});

describe("with named events", () => {
  it("tells those, with the faults between them", () => {
    const sim = runForgetfulLock();
    const story = sim
      .trace()
      .events.filter(({ kind, process }) => kind === "send" && process === "lock")
      .map(({ id, time, process }) => ({ id, time, process }));
    expect(tell(sim, story)).toEqual([
      "lock sends Granted to a",
      "lock crashes. It restarts at 70 ms",
      "lock sends Granted to b",
    ]);
  });

  it("keeps an event that the report's trace lacks only if it has a text", () => {
    const text = { en: "a gets the lock", zh: "a 得到了锁" };
    const story = [
      { id: 9_998, time: 0, process: "a" },
      { id: 9_999, time: 0, process: "a", text },
    ];
    expect(tell(runForgetfulLock(), story)).toEqual([text.en]);
  });
});

it("opens a long run on its story, says what is left out, and offers the whole run", () => {
  const sim = runForgetfulLock();
  const trace = sim.trace();
  const markup = renderToStaticMarkup(
    <RunSummary trace={trace} focus={sim.failure?.event} locale="en" onEnlarge={() => undefined} />,
  );
  expect(markup.match(/<li /g)).toHaveLength(5);
  expect(markup).toContain(`The run has ${trace.events.length} events. The others are left out.`);
  expect(markup).toContain("Step through the run");
  expect(markup).not.toContain("<canvas");
  expect(hasStory({ trace: { ...trace, events: trace.events.slice(-30) } })).toBe(false);
});
