/** Runs a seeded random walk in a browser. CONTRIBUTING.md lists the variables that choose it. */
import type { Locator, Page } from "@playwright/test";
import * as fc from "fast-check";

/**
 * One kind of step. It returns what it did, for the log, or false if the page doesn't offer it now.
 * @param choice a random number, from which the step makes its own choices
 */
type Act<W> = (walker: W, choice: number) => Promise<string | false | void>;

/** The kinds of steps by name, each with its weight. */
export type Actions<W> = Readonly<Record<string, readonly [weight: number, act: Act<W>]>>;

interface Walker {
  /** Asserts the invariants. */
  check(): Promise<void>;
}

interface Walk<W extends Walker> {
  readonly seed: number;
  readonly length: number;
  readonly actions: Actions<W>;
  readonly newPage: () => Promise<Page>;
  readonly open: (page: Page) => Promise<W>;
}

interface Step {
  readonly action: string;
  readonly choice: number;
}

const { WALK, WALK_SEED, WALK_STEPS, WALK_SHRINK } = process.env;

/** The ids to walk, each with its seed: the fixed ones, unless `WALK` names others. */
export function chosenWalks(
  fixed: Readonly<Record<string, number>>,
  all: readonly string[],
): (readonly [id: string, seed: number])[] {
  const ids = WALK
    ? all.filter((id) => WALK === "all" || WALK.split(",").includes(id))
    : Object.keys(fixed);
  return ids.map((id, index) => [id, WALK_SEED ? Number(WALK_SEED) + index : (fixed[id] ?? index)]);
}

export const pick = <T>(items: readonly T[], choice: number): T => items[choice % items.length]!;

/** One of the visible matches, if there is any. */
export async function pickVisible(all: Locator, choice: number): Promise<Locator | undefined> {
  return pick(await all.filter({ visible: true }).all(), choice);
}

export async function walk<W extends Walker>(plan: Walk<W>): Promise<void> {
  const { seed, length, actions } = plan;
  const names = Object.entries(actions).flatMap(([name, [weight]]) =>
    Array<string>(weight).fill(name),
  );
  const step = fc.record({ action: fc.constantFrom(...names), choice: fc.nat(9999) });
  const steps = await fc.sample(step, {
    seed,
    numRuns: Number(WALK_STEPS ?? length),
    plugins: [fc.unbiased()],
  });
  await fc.assert(
    fc.property(fc.array(step), (some) => takeSteps(plan, some)),
    {
      examples: [[steps]],
      numRuns: 1,
      // Shrinking repeats the walk many times, so it is done only on request.
      endOnFailure: !WALK_SHRINK,
      // The walk's own error lists its steps more clearly than fast-check's report.
      noDefaultPlugins: true,
      plugins: [
        () => ({
          onAllRunsComplete({ failed, errorInstance }) {
            if (failed) throw errorInstance;
          },
        }),
      ],
    },
  );
}

async function takeSteps<W extends Walker>(
  { seed, actions, newPage, open }: Walk<W>,
  steps: readonly Step[],
): Promise<void> {
  const page = await newPage();
  const log: string[] = [];
  async function takeAll(): Promise<void> {
    const walker = await open(page);
    for (const { action, choice } of steps) {
      log.push(action);
      const done = await actions[action]![1](walker, choice);
      if (done === false) log.pop();
      else if (done) log[log.length - 1] += `: ${done}`;
      await walker.check();
    }
  }
  try {
    await Promise.race([firstException(page), takeAll()]);
  } catch (cause) {
    const list = log.map((line, index) => `${index + 1}. ${line}`).join("\n");
    throw new Error(`The walk with seed ${seed} failed after these steps:\n${list}`, { cause });
  } finally {
    await page.context().close();
  }
}

/** Rejects at the first exception. React logs those that a boundary or the error page has caught. */
function firstException(page: Page): Promise<never> {
  return new Promise((_, reject) => {
    page.on("pageerror", reject);
    page.on("console", (line) => {
      // The browser also logs each response with an error status, such as 404 for a missing draft.
      if (line.type() === "error" && !line.text().startsWith("Failed to load resource"))
        reject(new Error(line.text()));
    });
  });
}
