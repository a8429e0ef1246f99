import { describe, expect, it } from "vitest";
import { disclosureOf } from "@/cluster/tools/why/disclosure";
import { DisclosureGate, type DisclosureServices, type DisclosureState } from "./gate";

const mission = { kind: "mission" } as const;
const refusal = { en: "Solutions are off.", zh: "不提供答案。" };

function open(services: DisclosureServices) {
  const seen = { state: undefined as DisclosureState | undefined, uses: 0 };
  const gate = new DisclosureGate(services, "en", (state) => (seen.state = state));
  gate.begin(mission, false);
  gate.request(() => seen.uses++);
  return { gate, seen };
}

it("is open outside missions and to an instructor, and withheld where nobody can be asked", () => {
  expect(disclosureOf({})).toBe("open");
  expect(disclosureOf({ mission: { kind: "try-it" } })).toBe("open");
  expect(disclosureOf({ mission, isExam: true, isInstructor: true })).toBe("open");
  expect(disclosureOf({ mission, isPassed: true })).toBe("withheld");
});

describe("in an unsolved mission", () => {
  it("asks first, and asks again for another variant", async () => {
    const { gate, seen } = open({ loadAnswer: async () => ({}) });
    expect(seen).toMatchObject({ uses: 0, state: { disclosure: "ask", prompt: "confirm" } });
    await gate.reveal();
    expect(seen).toMatchObject({ uses: 1, state: { disclosure: "open", prompt: undefined } });
    gate.begin(mission, true);
    expect(gate.disclosure).toBe("open");
    gate.begin(mission, false);
    expect(gate.disclosure).toBe("ask");
  });

  it("gives a class's reason, even after a pass", async () => {
    const { gate, seen } = open({ loadAnswer: () => Promise.reject(new Error("Not due yet.")) });
    await gate.reveal();
    await gate.notePass();
    const state = { disclosure: "withheld", prompt: "refused", reason: "Not due yet." };
    expect(seen).toEqual({ uses: 0, state });
  });

  it("opens only after a pass on a site that gives just the debrief", async () => {
    const { gate, seen } = open({ loadAnswer: async () => ({ refusal }) });
    await gate.reveal();
    expect(seen.state).toMatchObject({ disclosure: "withheld", reason: refusal.en });
    await gate.notePass();
    expect(gate.disclosure).toBe("open");
  });

  it("is off from the start in homework that withholds the solution, until the site gives it", async () => {
    const { gate } = open({ loadAnswer: async () => ({}), isWithheld: true });
    expect(gate.disclosure).toBe("withheld");
    await gate.reveal();
    expect(gate.disclosure).toBe("open");
  });

  it("tells a student why it is withheld, without asking them first", async () => {
    const loadAnswer = () => Promise.reject(new Error("Not released"));
    const { gate, seen } = open({ loadAnswer, isWithheld: true });
    gate.request(() => undefined);
    expect(seen.state?.prompt).not.toBe("confirm");
    await expect
      .poll(() => seen.state)
      .toMatchObject({ prompt: "refused", reason: "Not released" });
  });

  it("stays off in an exam", async () => {
    const { gate, seen } = open({ loadAnswer: async () => ({}), isExam: true });
    await gate.notePass();
    expect(seen).toMatchObject({ uses: 0, state: { disclosure: "withheld", prompt: "refused" } });
  });
});
