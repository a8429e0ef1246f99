import { frozen } from "@/labs/world/testing/given";
import { fieldType, webApp } from "../play/objects";
import { applied, base, baseFields } from "./conflicts";
import { randomWrites } from "./random-writes";
import { web } from "./scene";
import type { Builder } from "./student";

const image = { image: "web:1" };
const a = { name: "A", value: "1" };
const b = { name: "AB", value: "2" };

export function removalTests(lab: Builder): void {
  lab.test(
    "removal.last-owner",
    { en: "A field goes with its last owner", zh: "最后一个所有者放手，字段就被删除" },
    (t) => {
      const scene = applied(t, { ...base, args: ["-v"] });
      scene.apply("ci", image);
      const story = {
        en: "ci leaves out args and replicas, which nobody else owns. Missing replicas default to 1.",
        zh: "ci 省略了 args 和 replicas，它们没有别的所有者。replicas 缺失时默认为 1。",
      };
      scene.expectSpec(story, { ...image, replicas: 1 });
      scene.expectOwners(story, { ci: [".spec.image"] });
    },
  );

  lab.test(
    "removal.taken",
    { en: "A field that the autoscaler has taken stays", zh: "已被 HPA 夺走的字段会保留" },
    (t) => {
      const scene = applied(t);
      scene.edit("hpa", (spec) => (spec.replicas = 5));
      scene.apply("ci", image);
      scene.expectSpec(
        {
          en: "hpa scales to 5, and then ci leaves out replicas.",
          zh: "hpa 扩容到 5，之后 ci 省略了 replicas。",
        },
        { ...image, replicas: 5 },
      );
    },
  );

  lab.test(
    "removal.shared",
    {
      en: "A shared field stays until its last owner leaves",
      zh: "共有字段保留到最后一个所有者放手",
    },
    (t) => {
      const scene = applied(t);
      scene.apply("handover", { replicas: 3 });
      scene.apply("ci", image, true);
      const story = {
        en: "ci leaves out the replicas that it shares with handover.",
        zh: "ci 省略了它与 handover 共有的 replicas。",
      };
      scene.expectSpec(story, base);
      scene.expectOwners(story, { ci: [".spec.image"], handover: [".spec.replicas"] });
      scene.apply("handover", {});
      const last = {
        en: "ci and handover shared the replicas, and ci has left them out. Now handover, their last owner, applies an empty configuration.",
        zh: "replicas 原本由 ci 与 handover 共有，ci 已经省略了它。现在最后一个所有者 handover apply 了一份空配置。",
      };
      scene.expectSpec(last, { ...image, replicas: 1 });
      scene.expectOwners(last, { ci: [".spec.image"] });
    },
  );

  lab.test(
    "removal.never-owned",
    { en: "A field that the manager never owned stays", zh: "从未拥有过的字段不受影响" },
    (t) => {
      const scene = applied(t);
      const object = webApp({ ...base, args: ["-v"] });
      const live = frozen({ object, owners: scene.store.owners(web) });
      const request = frozen({ manager: "ci", config: webApp(base), force: false });
      t.expect(t.student.apply.apply(fieldType, live, request).object, {
        en: "An admission webhook has added args, which nobody owns. ci applies its configuration again. The object differs",
        zh: "准入 webhook 加上了 args，它没有所有者。ci 再次 apply 自己的配置。对象与预期不符",
      }).toEqual(object);
    },
  );

  lab.test(
    "removal.parents",
    {
      en: "An enclosing field goes when nobody owns anything in it",
      zh: "外层字段里没有任何有主字段时，一并删除",
    },
    (t) => {
      const scene = applied(t, { ...base, limits: { cpu: "1", memory: "1Gi" }, env: [a] });
      scene.apply("ci", { ...base, limits: { memory: "1Gi" } });
      scene.expectSpec(
        {
          en: "ci leaves out its only variable, and one of two limits.",
          zh: "ci 省略了唯一的环境变量，以及两项 limits 中的一项。",
        },
        { ...base, limits: { memory: "1Gi" } },
      );
      scene.apply("ci", base);
      scene.expectSpec(
        { en: "ci leaves out its last limit.", zh: "ci 省略了最后一项 limits。" },
        base,
      );
    },
  );

  lab.test(
    "removal.neighbors",
    {
      en: "An enclosing field stays for another manager's fields",
      zh: "外层字段里还有别人的字段时，必须保留",
    },
    (t) => {
      const scene = applied(t, { ...base, limits: { cpu: "1" }, env: [a] });
      scene.edit("vpa", ({ limits }) => (limits!.memory = "2Gi"));
      scene.apply("mesh", { env: [b] });
      scene.apply("ci", base);
      scene.expectSpec(
        {
          en: "vpa has added a limit, and mesh a variable. ci leaves out its own limit and variable.",
          zh: "vpa 加了一项 limits，mesh 加了一个环境变量。ci 省略了自己的那两项。",
        },
        { ...base, limits: { memory: "2Gi" }, env: [b] },
      );
    },
  );

  lab.test(
    "removal.item",
    { en: "A list's item goes with all that is in it", zh: "删除列表项时，里面的字段一起删除" },
    (t) => {
      const scene = applied(t, { ...base, env: [a] });
      scene.edit("bob", ({ env }) => (env![0]!.value = "9"));
      scene.apply("ci", base);
      const story = {
        en: "bob has changed the value of ci's variable, so he owns the value but not the item. ci leaves out the item.",
        zh: "bob 修改过 ci 的环境变量的值，因此他拥有这个值，但不拥有列表项。ci 省略了这个列表项。",
      };
      scene.expectSpec(story, { ...base, env: [] });
      scene.expectOwners(story, { ci: baseFields });
    },
  );

  lab.test(
    "removal.refused",
    { en: "A refused apply gives up nothing", zh: "被拒绝的 apply 不会放弃任何字段" },
    (t) => {
      const scene = applied(t);
      scene.apply("ops", { args: ["-a"] });
      const story = {
        en: "ci leaves out replicas, and conflicts on args.",
        zh: "ci 省略了 replicas，又在 args 上发生冲突。",
      };
      scene.expectConflicts(story, "ci", { ...image, args: [] }, { ops: [".spec.args"] });
      scene.expectOwners(story, { ci: baseFields, ops: [".spec.args"] });
      scene.apply("ci", { ...image, args: [] }, true);
      scene.expectSpec(
        { en: "ci repeats that apply with force.", zh: "ci 加上 force 重复了这次 apply。" },
        { ...image, args: [], replicas: 1 },
      );
    },
  );

  lab.test(
    "removal.random",
    {
      en: "Four writers in random order lose nothing that they asked for",
      zh: "四个写入方随机写入，谁要的字段都不会丢",
    },
    (t) => t.seeds(2, (seed) => randomWrites(t, seed, 20)),
  );
}
