import { expect, it } from "vitest";
import type { AttemptStorage, SavedAttempt } from "@/lib/contract/saved-attempt";
import type { TabMemory } from "../attempts/tab-memory";
import { noNotes } from "../store/state";
import { SavedClusters } from "./saved-clusters";

function openTab(): TabMemory {
  let key: string | undefined;
  return { read: () => key, write: (next) => void (key = next) };
}

it("keeps a tab's cluster when another tab opens it and resets", async () => {
  const saved = new Map<string, SavedAttempt>();
  const storage: AttemptStorage = {
    list: async () => [...saved.values()],
    async update(key, change) {
      saved.set(key, change(saved.get(key)));
      return true;
    },
  };
  const recording = {
    seed: 1,
    locale: "en",
    lineup: { own: [], mistakes: [] },
    inputs: [{ type: "run", lines: ["kubectl run web --image=web"], isFast: false, at: 1 }],
    end: 9,
  } as const;
  const work = { recording, sources: {}, isFinished: false, notes: noNotes };
  const firstTab = openTab();
  await new SavedClusters(storage, firstTab).record(work);

  const second = new SavedClusters(storage, openTab());
  await second.open("own");
  second.startOver();
  expect((await second.open("own")).run).toBeUndefined();

  const reloaded = await new SavedClusters(storage, firstTab).open("own");
  expect(reloaded.run?.recording).toEqual(recording);
});
