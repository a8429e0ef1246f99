import { frozen } from "@/labs/world/testing/given";
import { readable, webApp } from "../play/objects";
import { pathTo } from "../starter/field_set";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

const image = pathTo("spec", "image");
const replicas = pathTo("spec", "replicas");

/** A WebApp that alice has created. */
function created(t: Context): Scene {
  const scene = new Scene(t);
  scene.store.put("alice", webApp({ image: "web:1", replicas: 3 }));
  return scene;
}

export function ownerTests(lab: Builder): void {
  lab.test(
    "owners.first",
    { en: "The creator owns every field", zh: "创建者拥有全部字段" },
    (t) => {
      created(t).expectOwners(
        { en: "alice creates an object.", zh: "alice 创建了一个对象。" },
        {
          alice: [".spec", ".spec.image", ".spec.replicas"],
        },
      );
    },
  );

  lab.test(
    "owners.takes",
    { en: "A change takes the field from its owner", zh: "修改字段会夺走它的所有权" },
    (t) => {
      const scene = created(t);
      scene.edit("hpa", (spec) => (spec.replicas = 5));
      scene.expectOwners(
        { en: "hpa changes alice's replicas.", zh: "hpa 修改了 alice 的 replicas。" },
        {
          alice: [".spec", ".spec.image"],
          hpa: [".spec.replicas"],
        },
      );
    },
  );

  lab.test(
    "owners.accumulates",
    { en: "An updater keeps its earlier fields", zh: "更新者保留之前的字段" },
    (t) => {
      const scene = created(t);
      scene.edit("alice", (spec) => (spec.replicas = 4));
      scene.edit("alice", (spec) => (spec.args = ["-v"]));
      scene.expectOwners(
        {
          en: "alice changes her replicas, and then adds args.",
          zh: "alice 先修改自己的 replicas，再加上 args。",
        },
        { alice: [".spec", ".spec.args", ".spec.image", ".spec.replicas"] },
      );
    },
  );

  lab.test(
    "owners.removed",
    { en: "Nobody owns a removed field", zh: "被删除的字段不属于任何人" },
    (t) => {
      for (const manager of ["alice", "bob"]) {
        const scene = created(t);
        scene.edit(manager, (spec) => delete spec.image && (spec.args = []));
        scene.expectOwners(
          {
            en: `${manager} removes alice's image, and adds args.`,
            zh: `${manager} 删除了 alice 的 image，并加上 args。`,
          },
          manager === "alice"
            ? { alice: [".spec", ".spec.args", ".spec.replicas"] }
            : { alice: [".spec", ".spec.replicas"], bob: [".spec.args"] },
        );
      }
    },
  );

  lab.test(
    "owners.empty",
    { en: "A manager without fields has no entry", zh: "没有字段的管理者不留条目" },
    (t) => {
      const scene = created(t);
      scene.edit("hpa", (spec) => (spec.replicas = 5));
      scene.edit("bob", (spec) => (spec.replicas = 2));
      const owners = { alice: [".spec", ".spec.image"], bob: [".spec.replicas"] };
      scene.expectOwners(
        { en: "bob takes the only field of hpa.", zh: "bob 夺走了 hpa 唯一的字段。" },
        owners,
      );
      scene.edit("carol", () => {});
      scene.edit("bob", () => {});
      scene.expectOwners(
        {
          en: "carol and bob write the object back unchanged.",
          zh: "carol 和 bob 把对象原样写回。",
        },
        owners,
      );
      scene.edit("bob", (spec) => delete spec.replicas);
      scene.expectOwners(
        { en: "bob removes his only field.", zh: "bob 删除了自己唯一的字段。" },
        {
          alice: owners.alice,
        },
      );
    },
  );

  lab.test(
    "owners.shared",
    { en: "All owners of a changed field lose it", zh: "字段被修改后，原有的所有者都失去它" },
    (t) => {
      const both = () => new Set([image, replicas]);
      const owners = new Map([
        ["alice", both()],
        ["bob", both()],
      ]);
      const before = readable(owners);
      const changes = frozen({ changed: new Set([replicas]), removed: new Set<string>() });
      const result = t.student.owners.recordUpdate(owners, "hpa", changes);
      t.expect(readable(result), {
        en: "alice and bob share two fields, and hpa changes one. The owners differ",
        zh: "alice 和 bob 共有两个字段，hpa 修改了其中一个。所有者与预期不符",
      }).toEqual({ alice: [".spec.image"], bob: [".spec.image"], hpa: [".spec.replicas"] });
      t.student.owners.recordUpdate(
        owners,
        "bob",
        frozen({
          ...changes,
          changed: new Set([pathTo("data")]),
        }),
      );
      t.expect(readable(owners), {
        en: "`recordUpdate` must not modify the owners that it is given",
        zh: "`recordUpdate` 不能修改传给它的 owners",
      }).toEqual(before);
    },
  );
}
