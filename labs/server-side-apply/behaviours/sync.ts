import { configMap, webApp } from "../play/objects";
import { appLabel, fieldManager, idOf } from "../starter/gitops";
import { expectObjects, newRig, runSync, syncs, web } from "./scene";
import type { Builder } from "./student";

export function syncTests(lab: Builder): void {
  lab.test(
    "sync.applies",
    { en: "Every manifest is applied", zh: "每份清单都会被 apply" },
    async (t) => {
      const rig = newRig(t);
      const manifests = [configMap("a"), webApp({ image: "web:1" })];
      await syncs(t, rig, manifests);
      expectObjects(
        t,
        rig,
        { en: "The repository has two manifests.", zh: "仓库里有两份清单。" },
        manifests,
      );
      t.expect([...rig.store.owners(web).keys()], {
        en: "The managers of the WebApp differ",
        zh: "WebApp 的管理者与预期不符",
      }).toEqual([fieldManager]);
    },
  );

  lab.test(
    "sync.labels",
    { en: "Each object names its app in a label", zh: "每个对象都用标签注明所属的应用" },
    async (t) => {
      const rig = newRig(t);
      const annotations = { note: "hi" };
      const copied = configMap("b", { labels: { tier: "db", [appLabel]: "shop" }, annotations });
      await syncs(t, rig, [configMap("a"), copied], "blog");
      t.expect(
        rig.store.ids().map((id) => rig.store.find(id)),
        {
          en: "The app blog syncs two manifests, of which one was copied from shop with its labels. The objects differ",
          zh: "应用 blog 同步两份清单，其中一份是连同标签从 shop 复制来的。对象与预期不符",
        },
      ).toEqual([
        configMap("a", { labels: { [appLabel]: "blog" } }),
        configMap("b", { labels: { tier: "db", [appLabel]: "blog" }, annotations }),
      ]);
    },
  );

  lab.test(
    "sync.drift",
    { en: "A change by hand is undone", zh: "手动修改会被还原" },
    async (t) => {
      const rig = newRig(t);
      const manifests = [webApp({ image: "web:1" }), configMap("a")];
      await syncs(t, rig, manifests);
      rig.store.edit("kubectl-edit", web, ({ spec }) =>
        Object.assign(spec, { image: "web:fix", args: ["-v"] }),
      );
      rig.store.delete(idOf(configMap("a")));
      await syncs(t, rig, manifests);
      t.expect(rig.store.get(web).spec, {
        en: "Somebody has changed the image and added args. The next sync restores only the repository's fields. The spec differs",
        zh: "有人改了镜像，又加了 args。下一次同步只还原仓库里写了的字段。spec 与预期不符",
      }).toEqual({ image: "web:1", args: ["-v"], replicas: 1 });
      expectObjects(
        t,
        rig,
        {
          en: "Somebody deletes a synced ConfigMap by hand, and the next sync should create it again.",
          zh: "有人手动删除了已同步的 ConfigMap，下一次同步应当重新创建它。",
        },
        manifests,
      );
    },
  );

  lab.test(
    "sync.autoscaler",
    { en: "The fight with the autoscaler, and its end", zh: "与 HPA 的拉锯，以及它的结束" },
    async (t) => {
      const rig = newRig(t);
      const round = async (spec: object) => {
        rig.store.edit("hpa", web, (object) => (object.spec.replicas = 8));
        await syncs(t, rig, [webApp({ image: "web:1", ...spec })]);
        return rig.store.get(web).spec?.replicas;
      };
      await syncs(t, rig, [webApp({ image: "web:1", replicas: 3 })]);
      t.expect(await round({ replicas: 3 }), {
        en: "hpa scales to 8, and the repository says 3. The replicas after a sync differ",
        zh: "hpa 扩容到 8，仓库里写的是 3。同步之后的副本数与预期不符",
      }).toBe(3);
      t.expect(await round({}), {
        en: "The repository used to say 3 replicas, and now leaves them out. hpa scales to 8. The replicas after a sync differ",
        zh: "仓库里原本写着 3 个副本，现在省略了 replicas。hpa 扩容到 8。同步之后的副本数与预期不符",
      }).toBe(8);
    },
  );

  lab.test(
    "sync.failure",
    { en: "One failed apply doesn't hold up the others", zh: "一次 apply 失败不会耽误其他清单" },
    async (t) => {
      const manifests = ["a", "b", "c"].map((name) => configMap(name));
      for (const broken of manifests) {
        const rig = newRig(t);
        const at = idOf(broken);
        rig.intercept = ({ id }) => (id === at ? "refused" : undefined);
        const outcome = await runSync(t, rig, manifests);
        const story = { en: `The server refuses ${at}.`, zh: `服务端拒绝了 ${at}。` };
        expectObjects(
          t,
          rig,
          story,
          manifests.filter((one) => one !== broken),
        );
        t.expect(outcome, {
          en: `${story.en} The outcome of \`sync\` differs`,
          zh: `${story.zh}\`sync\` 的结果与预期不符`,
        }).toBe("rejected");
      }
    },
  );

  lab.test(
    "sync.no-namespace",
    { en: "NotFound from an apply is a failure too", zh: "apply 返回 NotFound 也算失败" },
    async (t) => {
      const rig = newRig(t);
      const early = configMap("a", { namespace: "test" });
      rig.intercept = ({ id }) => (id === idOf(early) ? "no-namespace" : undefined);
      t.expect(await runSync(t, rig, [early]), {
        en: "A manifest's namespace doesn't exist yet, so its apply fails with NotFound. The outcome of `sync` differs",
        zh: "清单的命名空间还不存在，apply 因 NotFound 而失败。`sync` 的结果与预期不符",
      }).toBe("rejected");
    },
  );
}
