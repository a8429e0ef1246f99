import { readable, webApp, type Spec } from "../play/objects";
import { Scene, web } from "./scene";
import type { Builder, Context } from "./student";

export const base: Spec = { image: "web:1", replicas: 3 };
export const baseFields = [".spec.image", ".spec.replicas"];

/** The fields of the variable with this name. */
export const envFields = (name: string): string[] =>
  ["", ".name", ".value"].map((field) => `.spec.env[name="${name}"]${field}`);

/** A WebApp that ci has applied. */
export function applied(t: Context, spec: Spec = base): Scene {
  const scene = new Scene(t);
  scene.apply("ci", spec);
  return scene;
}

export function conflictTests(lab: Builder): void {
  lab.test(
    "conflicts.creates",
    { en: "An applier owns the fields of its configuration", zh: "apply 的一方拥有配置里的字段" },
    (t) => {
      const scene = applied(t);
      const story = {
        en: "ci applies an image and replicas to a new object.",
        zh: "ci 向一个新对象 apply 了 image 和 replicas。",
      };
      scene.expectSpec(story, base);
      scene.expectOwners(story, { ci: baseFields });
    },
  );

  lab.test(
    "conflicts.own",
    { en: "A manager may change its own fields", zh: "管理者可以修改自己的字段" },
    (t) => {
      const scene = applied(t);
      scene.apply("ci", { ...base, image: "web:2" });
      const story = { en: "ci applies a new image.", zh: "ci apply 了新镜像。" };
      scene.expectSpec(story, { ...base, image: "web:2" });
      scene.expectOwners(story, { ci: baseFields });
    },
  );

  lab.test(
    "conflicts.disjoint",
    { en: "Managers of different fields don't disturb each other", zh: "各管各的字段，互不干扰" },
    (t) => {
      const a = { name: "A", value: "1" };
      const b = { name: "B", value: "2" };
      const scene = applied(t, { ...base, env: [a] });
      scene.apply("mesh", { env: [b] });
      const story = { en: "mesh applies a second variable.", zh: "mesh apply 了第二个环境变量。" };
      scene.expectSpec(story, { ...base, env: [a, b] });
      scene.expectOwners(story, { ci: [...envFields("A"), ...baseFields], mesh: envFields("B") });
    },
  );

  lab.test(
    "conflicts.refused",
    { en: "Changing another manager's field is a conflict", zh: "修改别人的字段会产生冲突" },
    (t) => {
      const scene = applied(t);
      scene.edit("hpa", (spec) => (spec.replicas = 5));
      const story = {
        en: "hpa has scaled to 5, and ci applies a new image with 3 replicas.",
        zh: "hpa 已扩容到 5，ci 又 apply 了新镜像和 3 个副本。",
      };
      scene.expectConflicts(
        story,
        "ci",
        { image: "web:2", replicas: 3 },
        { hpa: [".spec.replicas"] },
      );
      const refused = {
        en: "ci's apply was refused, because hpa owns the replicas. A refused apply must not modify its arguments.",
        zh: "replicas 属于 hpa，所以 ci 的 apply 被拒绝了。被拒绝的 apply 不能修改它的参数。",
      };
      scene.expectSpec(refused, { ...base, replicas: 5 });
      scene.expectOwners(refused, { ci: [".spec.image"], hpa: [".spec.replicas"] });
    },
  );

  lab.test(
    "conflicts.shares",
    { en: "The same value makes a field shared", zh: "取值相同，字段就变为共有" },
    (t) => {
      const scene = applied(t);
      for (const force of [false, true]) {
        scene.apply("ops", { replicas: 3 }, force);
        scene.expectOwners(
          {
            en: `ops applies the 3 replicas that ci has set, with force: ${force}.`,
            zh: `ops apply 了 ci 已设置的 3 个副本，force 为 ${force}。`,
          },
          { ci: baseFields, ops: [".spec.replicas"] },
        );
      }
      scene.expectConflicts(
        {
          en: "ci changes the replicas that it shares with ops.",
          zh: "ci 修改了它与 ops 共有的 replicas。",
        },
        "ci",
        { ...base, replicas: 4 },
        { ops: [".spec.replicas"] },
      );
    },
  );

  lab.test(
    "conflicts.all",
    {
      en: "The error names every contested field and owner",
      zh: "错误里列出全部有争议的字段和所有者",
    },
    (t) => {
      const scene = applied(t, { ...base, args: ["-a"] });
      scene.apply("ops", { replicas: 3 });
      scene.apply("mesh", { limits: { cpu: "1" } });
      scene.expectConflicts(
        {
          en: "bob applies the same image, with other args and replicas.",
          zh: "bob apply 了相同的镜像，以及不同的 args 和 replicas。",
        },
        "bob",
        { image: "web:1", args: ["-a", "-b"], replicas: 0 },
        { ci: [".spec.args", ".spec.replicas"], ops: [".spec.replicas"] },
      );
    },
  );

  lab.test(
    "conflicts.unowned",
    { en: "A field without an owner is free", zh: "没有所有者的字段可以随意设置" },
    (t) => {
      const scene = applied(t, { image: "web:1" });
      scene.apply("ops", { replicas: 4 });
      scene.expectOwners(
        { en: "ops overrides the default of 1 replica.", zh: "ops 覆盖了默认的 1 个副本。" },
        {
          ci: [".spec.image"],
          ops: [".spec.replicas"],
        },
      );
    },
  );

  lab.test(
    "conflicts.force",
    { en: "Force takes only the contested fields", zh: "force 只夺走有争议的字段" },
    (t) => {
      const scene = applied(t);
      scene.apply("ops", { replicas: 3 });
      const owners = scene.store.owners(web);
      const before = readable(owners);
      scene.apply("bob", { image: "web:1", replicas: 0 }, true);
      const story = {
        en: "bob forces the same image and 0 replicas.",
        zh: "bob 强制 apply 了相同的镜像和 0 个副本。",
      };
      scene.expectSpec(story, { image: "web:1", replicas: 0 });
      scene.expectOwners(story, { ci: [".spec.image"], bob: baseFields });
      t.expect(readable(owners), {
        en: "`apply` must not modify `live.owners`",
        zh: "`apply` 不能修改 `live.owners`",
      }).toEqual(before);
    },
  );

  lab.test(
    "conflicts.no-opinion",
    { en: "An empty configuration claims nothing", zh: "空配置不认领任何字段" },
    (t) => {
      const scene = applied(t);
      scene.store.apply("bob", webApp({}));
      scene.expectOwners(
        { en: "bob applies only the object's name.", zh: "bob 只 apply 了对象的名字。" },
        { ci: baseFields },
      );
    },
  );
}
