import { expect, test } from "vitest";
import { Simulation } from "@/lib/sim";
import { schedule, type ScenarioAction } from "@/lib/sim/scenario";
import type { TraceLens } from "../lens";
import { modelOf } from "../model/trace-model";
import type { Story } from "../scenario-figure";
import { findStep, type Narration, narrate, type Plan, positionAt } from "./steps";

const text = (en: string) => ({ en, zh: en });
const buttons = [{ id: "poke", label: text("Poke") }];
const story: Story = { id: "story", title: text("A story"), actions: [] };

/** Two processes count to three, once every 10 ms, and send each other their counts. */
function run(actions: readonly ScenarioAction[]) {
  const sim = new Simulation({ seed: 1 });
  for (const [name, other] of [
    ["a", "b"],
    ["b", "a"],
  ] as const) {
    sim.spawn(
      name,
      ({ timers, net }) => ({
        count: 0,
        onStart: () => timers.set("tick", 10),
        onTimer() {
          this.count += 1;
          net.send(other, { count: this.count });
          if (this.count < 3) timers.set("tick", 10);
        },
      }),
      { observe: ({ count }) => ({ count }) },
    );
  }
  schedule(sim, ["a", "b"], actions);
  sim.runSync({ until: 100 });
  return modelOf(sim.trace());
}

function tell(plan: Plan, lens?: TraceLens): Narration {
  return narrate(run(plan.actions), plan, { locale: "en", lens, buttons });
}

const sentences = ({ steps }: Narration) => steps.map((step) => step.text);

test("a story without steps is told by its actions, its faults and the lens's sentences", () => {
  const actions: ScenarioAction[] = [
    { at: 15, kind: "crash", process: "b" },
    { at: 25, kind: "custom", id: "poke", process: "a" },
  ];
  const lens: TraceLens = {
    state: (process, state) =>
      JSON.stringify(state) === '{"count":3}' ? `${process} is done` : undefined,
  };

  const narration = tell({ story, actions }, lens);

  expect(sentences(narration)).toEqual([
    "The simulation starts.",
    "b crashes.",
    "The action “Poke” is taken for a.",
    "a is done.",
  ]);
  expect(narration.opening.time).toBe(10);
  expect(findStep(narration, positionAt(run(actions), 14))).toBe(0);
});

const written: Story = {
  ...story,
  steps: [
    { at: 10, text: text("One.") },
    { at: 20, text: text("Two."), isOpening: true },
    { at: 30, text: text("Three.") },
  ],
};

test("a written story opens on its marked step, and a step tells the way to it", () => {
  const narration = tell({ story: written, actions: [] });

  expect(narration.opening.time).toBe(20);
  expect(findStep(narration, positionAt(run([]), 21))).toBe(2);
});

test("written steps end where the reader takes over", () => {
  const actions: ScenarioAction[] = [{ at: 15, kind: "pause", process: "a" }];

  const narration = tell({ story: written, actions, takenOverAt: 15 });

  expect(sentences(narration)).toEqual(["One.", "a is paused."]);
});
