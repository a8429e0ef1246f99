import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, it } from "vitest";
import type { NamedEvent } from "@/lib/contract/story";
import type { Locale } from "@/lib/i18n/locales";
import { Simulation } from "@/lib/sim";
import { modelOf } from "../model/trace-model";
import { RunSummary } from "../run-summary";
import type { FailedRun } from "./failed-run";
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

/** A store that replies before it syncs, and crashes after its third reply. It also sends heartbeats. */
function runHastyStore(): Simulation {
  const sim = new Simulation({ seed: 1 });
  sim.spawn("a", ({ net, disk, timers }) => ({
    onStart: () => timers.set("beat", 30),
    onTimer() {
      net.send("b", { type: "beat" });
      timers.set("beat", 30);
    },
    onMessage(from: string, key: string) {
      disk.write(key, true);
      net.send(from, { type: "stored", key });
      disk.sync();
    },
  }));
  sim.spawn("b", () => ({}));

  const client = sim.client("client");
  for (let n = 0; n < 5; n++) sim.at(50 + 100 * n, () => client.send("a", `k${n}`));
  sim.inject([{ kind: "crash", process: "a", at: 245, for: 20, afterSends: 1 }]);
  sim.runSync({ until: 1_000 });
  return sim;
}

function reportOf(sim: Simulation, story?: readonly NamedEvent[]): FailedRun {
  const trace = sim.trace();
  return { trace, traceFocus: sim.failure?.event ?? trace.events.length - 1, story };
}

function tell(sim: Simulation, story?: readonly NamedEvent[], locale: Locale = "en"): string[] {
  const telling = { model: modelOf(sim.trace()), locale, lens: undefined };
  return tellStory(telling, reportOf(sim, story)).map(({ text }) => text);
}

function render(sim: Simulation, locale: Locale = "en"): string {
  const props = { run: reportOf(sim), trace: sim.trace(), locale, lens: undefined };
  return renderToStaticMarkup(<RunSummary {...props} isDrawn={false} />);
}

describe("a run that stops at a broken rule or an exception", () => {
  it("is told by that event's causes, and by the faults before it", () => {
    expect(tell(runForgetfulLock())).toEqual([
      "lock crashes. It restarts at 70 ms",
      "Until 120 ms, y is paused",
      "b: timer “want” fires",
      "lock receives { type: Acquire } from b",
      "b receives { type: Granted } from lock",
      "The invariant “one holder” is violated: a and b",
    ]);
  });

  it("has the same events in Chinese", () => {
    expect(tell(runForgetfulLock(), undefined, "zh")).toEqual([
      "lock 崩溃，在 70 ms 重启",
      "y 被暂停，持续到 120 ms",
      "b：定时器“want”到期",
      "lock 收到 b 发来的 { type: Acquire }",
      "b 收到 lock 发来的 { type: Granted }",
      "违反规则“one holder”：a and b",
    ]);
  });

  it("keeps its lines, however long the exception is", () => {
    const tellException = (message: string): string[] => {
      const sim = runHastyStore();
      sim.spawn("c", () => ({
        onMessage() {
          throw new Error(message);
        },
      }));
      sim.client("caller").send("c", "call");
      expect(() => sim.runSync({ until: 2_000 })).toThrow();
      return tell(sim);
    };

    const short = tellException("oops\nand more");
    const long = tellException("x".repeat(1_000_000));
    expect(short).toContain("c receives call from caller");
    expect(short.at(-1)).toBe("c throws Error: oops");
    expect(long.slice(0, -1)).toEqual(short.slice(0, -1));
    expect(long.at(-1)).toMatch(/^c throws Error: x{1,80}…$/);
  });
});

describe("a run with only a wrong result", () => {
  it("has no story", () => {
    expect(tell(runHastyStore())).toEqual([]);
    expect(render(runHastyStore())).not.toMatch(/data-story|beat/);
  });

  it("has none either if its check fails in the middle of the run", () => {
    const sim = runHastyStore();
    sim.spawn("judge", () => ({ onMessage: () => expect("lost").toBe("kept") }));
    sim.client("caller").send("judge", "check");
    expect(() => sim.runSync({ until: 2_000 })).toThrow("kept");
    expect(tell(sim)).toEqual([]);
  });

  it("says what a process had just done when it crashed", () => {
    expect(render(runHastyStore())).toContain(
      "A crash follows this step at 251 ms: a sends { type: stored, key: k2 } to client. At 251 ms, directly after sending a message, a crashes, and restarts at 265 ms. It loses 1 unsynced key.",
    );
    expect(render(runHastyStore(), "zh")).toContain(
      "崩溃发生在 251 ms 的这一步之后：a 向 client 发送 { type: stored, key: k2 }。251 ms：消息刚一发出，a 崩溃",
    );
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
      "lock sends { type: Granted } to a",
      "lock crashes. It restarts at 70 ms",
      "lock sends { type: Granted } to b",
    ]);
  });

  it("puts a fault after the event that it answers in the same instant", () => {
    const sim = new Simulation({ seed: 1 });
    for (const name of ["a", "b"]) sim.spawn(name, () => ({}));
    sim.advanceSync(10);
    sim.partition(["a"], ["b"]);
    sim.advanceSync(10);
    const line = (time: number, en: string) => ({ time, process: "a", text: { en, zh: en } });

    expect(tell(sim, [line(10, "a wins")])).toEqual(["a wins"]);
    expect(tell(sim, [line(10, "a wins"), line(20, "a commits")])).toEqual([
      "a wins",
      "From now on, a is cut off from b",
      "a commits",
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
