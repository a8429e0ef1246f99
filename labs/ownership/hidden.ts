import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { suite } from "@/lib/grader/harness/api";
import { claimScene, competition, controlledBy, matching } from "./behaviours/adoption";
import { chaos } from "./behaviours/chaos";
import { change, scaling } from "./behaviours/expectations";
import { expectationSequences } from "./behaviours/sequences/expectations";
import { graphScene } from "./behaviours/graph";
import { foreground, held, newRig, orphan, startCollector } from "./behaviours/scene";
import type { Modules } from "./behaviours/student";
import { addressOf, referenceTo } from "./play/store";
import { referencesOf, uidOf } from "./starter/objects";

/** Each stage's rules with other objects, and its simulation with other seeds. */
export default suite<Modules>((lab) => {
  hiddenCase(
    lab,
    "graph",
    { en: "Random changes to the graph", zh: "随机修改关系图" },
    (t, same) => {
      const { random } = t.sim();
      const { store, graph, dependents, owner } = graphScene(t);
      const objects = ["Job/x", "Job/prod/x", "Node/x", "Secret/y"].map((at) => store.create(at));
      const known = new Set<string>();

      for (let i = 0; i < 25; i++) {
        const object = random.pick(objects);
        const named = random.pick(objects);
        const at = addressOf(object);
        if (random.next() < 0.3) {
          graph.delete(uidOf(object));
          known.delete(at);
        } else {
          const owners = new Set([named, random.pick(objects)]);
          const newest = store.patch(at, {
            ownerReferences: [...owners].map((o) => referenceTo(o)),
          });
          graph.set(newest);
          known.add(at);
          const isFound = known.has(addressOf(named)) && isInScope(at, addressOf(named));
          same(owner(newest), isFound ? uidOf(named) : undefined);
        }
        const names = (one: string) =>
          referencesOf(store.get(one)).some((r) => r.uid === uidOf(named));
        same(dependents(named), [...known].filter(names).sort());
      }
    },
  );

  hiddenCase(
    lab,
    "background",
    { en: "Background deletion with other objects and faults", zh: "其他对象和故障下的后台删除" },
    async (t, same) => {
      const rig = newRig(t);
      const { store } = rig;
      const node = store.create("Node/n7");
      const job = store.create("Job/prod/report");
      store.create("Secret/prod/token", [job]);
      store.create("Secret/test/token", [job]);
      store.create("Secret/test/key", [job, node]);
      await startCollector(rig, () => t.student);
      same(store.lines(), [
        "Job/prod/report",
        "Node/n7",
        "Secret/prod/token, owned by report",
        "Secret/test/key, owned by n7",
      ]);
      await chaos(t, t.seed + 101, ["Background"]);
    },
  );

  hiddenCase(
    lab,
    "policies",
    { en: "Longer chains, a longer cycle and other faults", zh: "更长的链、更长的循环和其他故障" },
    async (t, same) => {
      const rig = newRig(t);
      const { store } = rig;
      const ring = store.create("Secret/z", [store.create("Secret/y", [store.create("Secret/x")])]);
      store.addOwner("Secret/x", referenceTo(ring));
      const left = store.create("Job/left");
      const right = store.create("Job/right");
      store.create("Pod/both", [left, right]);
      store.create("Pod/slow", [store.create("Secret/middle", [right])], held);
      await startCollector(rig, () => t.student);
      store.delete("Secret/x", foreground);
      store.delete("Job/left", foreground);
      await rig.run();
      store.delete("Job/right", orphan);
      await rig.run();
      same(store.lines(), ["Pod/both", "Pod/slow, owned by middle", "Secret/middle"]);
      await chaos(t, t.seed + 102, ["Foreground", "Orphan"]);
    },
  );

  hiddenCase(
    lab,
    "adoption",
    { en: "Adopting and releasing in one call", zh: "在一次调用中同时收养和释放" },
    async (t, same) => {
      const { store, web, claim } = claimScene(t);
      const job = store.create("Job/scan");
      store.create("Pod/p", [job], matching);
      store.create("Pod/q", [controlledBy(web), job]);
      store.create("Pod/r", [job, controlledBy(web)], matching);
      store.create("Pod/s", [referenceTo(job, { controller: true }), referenceTo(web)], matching);
      same(await claim(), ["Pod/p, owned by scan and web", "Pod/r, owned by scan and web"]);
      same(referencesOf(store.get("Pod/q")), [referenceTo(job)]);
      await competition(t, t.seed + 103);
    },
  );

  hiddenCase(
    lab,
    "waiting",
    { en: "Other sequences of calls and pauses", zh: "调用和等待的其他序列" },
    (t) => expectationSequences(t, { count: 4, length: 25, skip: 50 }),
  );

  hiddenCase(
    lab,
    "expectations",
    { en: "Other mixes of failed requests", zh: "失败请求的其他组合" },
    async (t, same) => {
      const create = ["p", "q", "r", "refused-1", "s", "refused-2", "u", "v", "w"];
      const { outcome, sent, satisfied } = await change(t, create, ["gone-1", "x"]);
      same([outcome, sent.length, satisfied.indexOf(true)], ["rejected", 9, 6]);
      await scaling(t, t.seed + 104);
    },
  );
});

/** Whether the owner is cluster-scoped, or in the dependent's namespace. */
function isInScope(dependent: string, owner: string): boolean {
  const scopeOf = (at: string) => (at.startsWith("Node") ? "" : at.split("/").length);
  return scopeOf(owner) === "" || scopeOf(owner) === scopeOf(dependent);
}
