import { configMap } from "../play/objects";
import { appLabel, fieldManager, idOf } from "../starter/gitops";
import { expectInventory, expectObjects, newRig, runSync, syncs } from "./scene";
import type { Context } from "./student";

/**
 * Commits follow each other while requests fail, the controller crashes, and another app takes objects
 * over. The rig judges each deletion, and nothing may be left over at the end.
 */
export async function chaos(t: Context, seed: number): Promise<void> {
  const { random } = t.sim({ seed });
  const rig = newRig(t, seed);
  const pool = ["a", "b", "c", "d"].map((name) => configMap(name));
  const commit = () => pool.filter(() => random.next() < 0.5);
  rig.intercept = ({ verb, id }) => {
    const live = rig.store.find(id);
    if (verb === "DELETE" && live && random.next() < 0.3) {
      rig.store.apply(
        fieldManager,
        configMap(live.metadata!.name!, { labels: { [appLabel]: "blog" } }),
        true,
      );
    }
    return random.next() < 0.15 ? random.pick(["refused", "lost-response", "crash"]) : undefined;
  };
  for (let round = 0; round < 6; round++) await runSync(t, rig, commit());

  rig.intercept = () => {};
  const last = commit();
  const taken = pool.filter(
    (one) => rig.store.find(idOf(one))?.metadata?.labels?.[appLabel] === "blog",
  );
  await syncs(t, rig, last);
  const story = {
    en: "All faults have ended, and one more sync has run.",
    zh: "故障已经全部结束，又同步了一次。",
  };
  expectObjects(t, rig, story, [...new Set([...last, ...taken])]);
  expectInventory(t, rig, story, last);
}
