import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { suite } from "@/lib/grader/harness/api";
import { chaos } from "./behaviours/chaos";
import { annotate } from "./behaviours/prune";
import { randomWrites } from "./behaviours/random-writes";
import { newRig, runSync, Scene, syncs, web } from "./behaviours/scene";
import type { Modules } from "./behaviours/student";
import { configMap, readable, webApp } from "./play/objects";
import { appLabel, idOf } from "./starter/gitops";

/** Each stage's rules with other managers and fields, and its random test with other seeds. */
export default suite<Modules>((lab) => {
  hiddenCase(lab, "owners", { en: "Updates of other fields", zh: "其他字段的更新" }, (t, same) => {
    const scene = new Scene(t);
    scene.store.put("helm", webApp({ limits: { cpu: "1" }, replicas: 2 }));
    scene.edit("vpa", ({ limits }) => (limits!.memory = "1Gi"));
    scene.edit("keda", (spec) => (spec.replicas = 0));
    scene.edit("keda", (spec) => delete spec.limits && (spec.image = "x"));
    same(readable(scene.store.owners(web)), {
      helm: [".spec"],
      keda: [".spec.image", ".spec.replicas"],
    });
  });

  hiddenCase(
    lab,
    "conflicts",
    { en: "Conflicts on labels and variables", zh: "标签和环境变量上的冲突" },
    (t, same) => {
      const scene = new Scene(t);
      const config = (team: string, value: string) =>
        webApp({ env: [{ name: "X", value }] }, { labels: { team } });
      const label = ".metadata.labels.team";
      const item = '.spec.env[name="X"]';
      same(scene.attempt("helm", config("a", "1")), "accepted");
      same(scene.attempt("flux", config("a", "1")), "accepted");
      same(scene.attempt("argo", config("b", "1")), { helm: [label], flux: [label] });
      same(scene.attempt("flux", config("a", "2")), { helm: [`${item}.value`] });
      same(scene.attempt("flux", config("a", "2"), true), "accepted");
      const shared = [label, item, `${item}.name`];
      same(readable(scene.store.owners(web)), { helm: shared, flux: [...shared, `${item}.value`] });
    },
  );

  hiddenCase(
    lab,
    "removal",
    { en: "Omitted labels, items and random fields", zh: "省略标签、列表项和随机字段" },
    (t, same) => {
      const scene = new Scene(t);
      scene.store.apply(
        "helm",
        webApp({ env: [{ name: "X", value: "1" }] }, { labels: { a: "1" } }),
      );
      scene.apply("flux", { env: [{ name: "X" }] });
      scene.apply("helm", {});
      same(scene.store.find(web), webApp({ env: [{ name: "X" }], replicas: 1 }));
      randomWrites(t, t.seed + 101, 40);
    },
  );

  hiddenCase(
    lab,
    "sync",
    { en: "Syncs of another app", zh: "另一个应用的同步" },
    async (t, same) => {
      const rig = newRig(t);
      const manifests = [configMap("x", {}, "7"), configMap("y", { labels: { a: "b" } }, "8")];
      rig.store.put("helm", configMap("y"));
      rig.intercept = ({ id }) => (id === idOf(configMap("x")) ? "lost-response" : undefined);
      same(await runSync(t, rig, manifests, "wiki"), "rejected");
      same(
        rig.store.find(idOf(configMap("y"))),
        configMap("y", { labels: { a: "b", [appLabel]: "wiki" } }, "8"),
      );
    },
  );

  hiddenCase(
    lab,
    "prune",
    { en: "Pruning with other objects and faults", zh: "其他对象和故障下的清理" },
    async (t, same) => {
      const rig = newRig(t);
      const x = configMap("x");
      const y = configMap("y");
      await syncs(t, rig, [x, y], "wiki");
      rig.intercept = ({ verb, id }) => {
        if (verb === "DELETE" && id === idOf(y)) annotate(rig, y, "disabled");
      };
      await runSync(t, rig, [], "wiki");
      await syncs(t, rig, [], "wiki");
      same([rig.store.ids(), rig.inventory], [[idOf(y)], []]);
      for (const offset of [101, 102]) await chaos(t, t.seed + offset);
    },
  );
});
