import "fake-indexeddb/auto";
import * as fc from "fast-check";
import { it, vi } from "vitest";
import { processState } from "@/lib/config/process-state";
import { database } from "@/lib/db";
import { lab, person } from "@/lib/progress/testing";
import { onSqlite } from "@/tests/helpers/databases";
import { walkRuns } from "@/tests/helpers/walk-seeds";
import { names, type Step, Walk } from "./walk";

// The course has one small lab, and no graders run.
vi.mock("@/lib/site/startup", () => ({ serverReady() {}, wakeQueue() {} }));
vi.mock("@/lib/site/require-lab", () => ({ requireDraftId: (id: string) => id }));
vi.mock("@/lib/site/gradable", () => ({ requireGradable: () => ({ submittable: () => lab }) }));
// The server never crashes here, so its writes need not wait for the disk.
vi.mock("@/lib/db/flush", () => ({
  SharedFlush: class {
    async flushed() {}
  },
}));
vi.stubEnv("NEXTAUTH_SECRET", "a secret that is only for tests, 1");
vi.stubEnv("GRADE_SECRET", "a secret that is only for tests, 2");
vi.useFakeTimers({ toFake: ["Date"], now: 1_800_000_000_000 });

const databases = onSqlite();

type Weights = Partial<Record<Step["action"], number>>;
const everyday: Weights = {
  type: 14,
  submit: 1,
  "choose here": 2,
  "choose there": 2,
  "open the lab": 2,
  "open another page": 1,
  "hide all tabs": 2,
  close: 2,
  "sign in as ada": 2,
  "sign in as bob": 1,
  "sign out": 1,
  "answer yes": 2,
  "answer no": 1,
  online: 4,
  offline: 1,
  lossy: 1,
  "change speed": 1,
};

function walks(weights: Weights): fc.Arbitrary<Step[]> {
  const actions = Object.entries(weights).flatMap(([action, weight]) =>
    Array<Step["action"]>(weight).fill(action as Step["action"]),
  );
  const step = fc.record({
    action: fc.constantFrom(...actions),
    device: fc.nat(1),
    tab: fc.constantFrom(0, 0, 1),
    ms: fc.constantFrom(2_000, 2_000, 10, 10, 300, 1_550, 6_000, 15_000),
  });
  return fc.array(step, { maxLength: 40, size: "max" });
}

async function play(steps: readonly Step[]): Promise<void> {
  const db = database();
  const accounts = names.map(async (name) => [name, await person(db)] as const);
  await new Walk(db, new Map(await Promise.all(accounts))).play(steps);
}

const turns: Weights = {
  "sign in as ada": 3,
  "sign in as bob": 3,
  "sign out": 5,
  "end all sessions": 2,
  "answer yes": 4,
  "answer no": 4,
  "answer later": 1,
};
const outsideTheLab: Weights = {
  type: 2,
  "open the lab": 1,
  "open a lesson": 2,
  "read a lesson": 4,
  "save a file": 3,
  "edit an exercise": 6,
  "play a mission": 3,
  "choose a track": 2,
};

// If the server and the browser both lose a text, it is gone, so no walk has both kinds of fault.
const kinds: [string, Weights][] = [
  ["people take turns", { ...turns, submit: 3 }],
  ["they also work outside the lab", { ...turns, ...outsideTheLab }],
  ["the host restores backups", { "back up": 2, restore: 3 }],
  ["the browser's storage fails", { "fill or free the disk": 3, evict: 1 }],
];
const promise = "work stays with its owner, none is lost, and its status is true when %s";

async function checkWalks(weights: Weights, count: number): Promise<void> {
  processState.database = await databases.fresh();
  const property = fc.property(walks({ ...everyday, ...weights }), play);
  await fc.assert(property, { ...walkRuns(count), plugins: [fc.unbiased()] });
}

it.each(kinds)(promise, (_, weights) => checkWalks(weights, 40));

const disk = "fill or free the disk";

/** Walks that once failed. A step is an action, a device, a tab, and the time until the next step. */
it.each<[string, [Step["action"], number, number, number?][]]>([
  [
    "a guest's tab that could not store its text takes another tab's continuation of it",
    [
      ["sign out", 0, 0],
      [disk, 0, 0],
      ["type", 0, 0],
      [disk, 0, 1],
      ["type", 0, 1],
      ["type", 0, 0],
    ],
  ],
  [
    "a stored text does not replace a later one that was sent on leaving, and that the disk refused",
    [
      ["type", 1, 0],
      ["type", 0, 0],
      [disk, 0, 0],
      ["choose here", 0, 0],
      ["type", 0, 1, 10],
      ["type", 0, 0],
    ],
  ],
  [
    "a tab's copy of a buffered text does not replace what the student chose and typed since",
    [
      [disk, 0, 0],
      ["type", 0, 0],
      ["offline", 0, 1],
      ["type", 0, 0],
      ["type", 1, 0],
      ["online", 0, 1],
      ["choose there", 0, 0],
      ["type", 0, 0],
    ],
  ],
  [
    "once the disk has room, a hidden tab's older text does not replace its continuation",
    [
      [disk, 0, 0],
      ["type", 1, 0, 10],
      ["type", 0, 1],
      ["type", 0, 0],
      [disk, 0, 0],
      ["online", 0, 0],
    ],
  ],
  [
    "once the disk has room, a hidden tab's older save is not shown as the account's",
    [
      [disk, 1, 0],
      ["type", 0, 0],
      ["type", 1, 1],
      ["change speed", 1, 0],
      ["type", 0, 0],
      ["type", 0, 1],
      ["type", 0, 0, 1_550],
      ["type", 1, 0, 300],
      ["type", 0, 0, 15_000],
      [disk, 1, 0, 1_550],
      ["online", 1, 0],
    ],
  ],
  [
    "a text that the disk refused is not dropped because another tab has heard from the account",
    [
      ["type", 1, 1],
      [disk, 1, 0],
      ["type", 0, 0],
      ["change speed", 1, 0],
      ["type", 0, 0],
      ["type", 1, 1],
      ["type", 1, 0],
    ],
  ],
  [
    "a closing tab does not delete what another has buffered since it looked",
    [
      [disk, 0, 0],
      ["change speed", 0, 0],
      ["type", 0, 0],
      ["online", 0, 1],
      ["type", 0, 0, 10],
    ],
  ],
  [
    "a tab that was still loading takes what another tab has typed and could not store",
    [
      [disk, 0, 0],
      ["change speed", 0, 0],
      ["type", 0, 0, 15_000],
      ["type", 0, 1, 300],
      ["type", 0, 0, 300],
      ["type", 1, 0],
      ["type", 0, 1],
    ],
  ],
  [
    "after an eviction, a hidden tab's older text does not replace its continuation",
    [
      ["sign in as ada", 0, 1, 300],
      ["type", 1, 0, 10],
      ["type", 0, 0],
      ["evict", 0, 0, 10],
      ["type", 0, 0, 10],
      ["online", 0, 0],
    ],
  ],
])("%s", async (_, steps) => {
  processState.database = await databases.fresh();
  await play(steps.map(([action, device, tab, ms = 2_000]) => ({ action, device, tab, ms })));
});
