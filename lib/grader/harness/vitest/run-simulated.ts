/** The part of `simulate` that a lab and Vitest itself have in common. */
import type { TestContext } from "../api";
import type { TestHost } from "../suite";
import { viewModule } from "./life-exports";
import { Lives } from "./lives";

type Modules = Record<string, object>;

export const simulateMessages = {
  nested: "simulate() is running already. Await it before the next call.",
  fakeTime:
    "Inside simulate(), the simulation controls timers and the date, so they cannot be faked. To let time pass, await sim.advance(ms).",
};

/** Runs the body with simulations whose processes have their own modules and timers. */
export async function runSimulated(
  t: TestContext<unknown>,
  host: TestHost,
  body: (t: TestContext<unknown>) => unknown,
): Promise<void> {
  const lives = new Lives(host.evaluate);
  const context: Partial<TestContext<unknown>> = {
    get student() {
      return new Proxy(t.student as Modules, { get: viewForCurrentLife });
    },
    afresh: () => (lives.current ? lives.evaluateFor(lives.current) : t.afresh()),
  };
  Lives.active = lives;
  try {
    await host.runPart(() => body(Object.setPrototypeOf(context, t) as typeof t), { lives });
  } finally {
    Lives.active = undefined;
  }
}

function viewForCurrentLife(modules: Modules, id: string): object | undefined {
  const shared = modules[id];
  return shared && viewModule(id, shared);
}
