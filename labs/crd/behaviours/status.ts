import { deepCopy, type CustomResource } from "@reconcile/api";
import { Journey } from "./journey";
import type { Builder, Context } from "./student";

const stored: CustomResource = {
  apiVersion: "example.com/v1",
  kind: "Database",
  metadata: { name: "main", generation: 4 },
  spec: { replicas: 1 },
  status: { readyReplicas: 1 },
};

/** What becomes of an update, by one of the student's functions. */
function update(
  t: Context,
  sent: CustomResource,
  prepare: (object: CustomResource, old: CustomResource) => void,
): CustomResource {
  const journey = new Journey(t);
  const old = journey.show("old", stored);
  const object = journey.show("sent", sent);
  prepare(object, old);
  t.expect(old, {
    en: "The stored object should not be modified, because other requests may be reading it",
    zh: "不应修改已存储的对象，因为其他请求可能正在读取它",
  }).toEqual(stored);
  return journey.show("prepared", object);
}

const generation = ({ metadata }: CustomResource) => metadata?.generation;

export function statusTests(lab: Builder): void {
  const { metadata } = stored;

  lab.test(
    "status.create",
    {
      en: "A new object starts with generation 1 and no status",
      zh: "新对象的 generation 从 1 开始，并且没有 status",
    },
    (t) => {
      const create = (hasStatus: boolean) => {
        const journey = new Journey(t);
        const object = journey.show<CustomResource>("sent", {
          metadata: { name: "main" },
          spec: { replicas: 1 },
          status: { readyReplicas: 5 },
        });
        t.student.strategy.prepareForCreate(object, hasStatus);
        return journey.show("prepared", object);
      };
      const expected = { metadata: { name: "main", generation: 1 }, spec: { replicas: 1 } };
      t.expect(create(true), {
        en: "The kind has the status subresource, so a new Database should get generation 1 and lose the status that the client sent",
        zh: "这种资源有 status 子资源，所以新建的 Database 应丢弃客户端写的 status，generation 为 1",
      }).toEqual(expected);
      t.expect(create(false), {
        en: "Without the status subresource, status is an ordinary field, so a new Database should keep it",
        zh: "没有 status 子资源时，status 只是普通字段，新建的 Database 应保留它",
      }).toEqual({ ...expected, status: { readyReplicas: 5 } });
      for (const object of [{}, { metadata: { generation: 7 } }] as CustomResource[]) {
        const sent = JSON.stringify(object);
        t.student.strategy.prepareForCreate(object, false);
        t.expect(object, {
          en: `prepareForCreate should give the new object ${sent} generation 1`,
          zh: `prepareForCreate 应把新对象 ${sent} 的 generation 设为 1`,
        }).toEqual({ metadata: { generation: 1 } });
      }
    },
  );

  lab.test(
    "status.update",
    {
      en: "An ordinary update does not change the status",
      zh: "普通的更新不改变 status",
    },
    (t) => {
      const sent = { ...stored, status: { readyReplicas: 5 } };
      const object = update(t, sent, (object, old) =>
        t.student.strategy.prepareForUpdate(object, old, true),
      );
      t.expect(object, {
        en: "An ordinary update changes only the status. The kind has the status subresource, so the object and its generation should stay the same",
        zh: "普通的更新只改了 status。这种资源有 status 子资源，所以对象和 generation 都应保持不变",
      }).toEqual(stored);
    },
  );

  lab.test(
    "status.generation",
    {
      en: "A spec change increments the generation, but a metadata change does not",
      zh: "spec 变了，generation 加一；metadata 变了则不加",
    },
    (t) => {
      const prepare = (object: CustomResource, old: CustomResource) =>
        t.student.strategy.prepareForUpdate(object, old, true);
      t.expect(
        {
          "after a spec change": generation(
            update(t, { ...stored, spec: { replicas: 2 } }, prepare),
          ),
          "after a new label": generation(
            update(t, { ...stored, metadata: { ...metadata, labels: { a: "b" } } }, prepare),
          ),
        },
        {
          en: "The generation is 4. A spec change should increment it, and a new label should not",
          zh: "generation 原来是 4。修改 spec 应使它加一，添加标签则不应",
        },
      ).toEqual({ "after a spec change": 5, "after a new label": 4 });
    },
  );

  lab.test(
    "status.without",
    {
      en: "Without the status subresource, a status change increments the generation",
      zh: "没有 status 子资源时，写 status 也会让 generation 加一",
    },
    (t) => {
      const object = update(t, { ...stored, status: { readyReplicas: 5 } }, (object, old) =>
        t.student.strategy.prepareForUpdate(object, old, false),
      );
      t.expect(object, {
        en: "The kind has no status subresource, so an update to the status should be kept and should increment the generation",
        zh: "这种资源没有 status 子资源，所以对 status 的修改应生效，并使 generation 加一",
      }).toEqual({
        ...stored,
        metadata: { ...metadata, generation: 5 },
        status: { readyReplicas: 5 },
      });
    },
  );

  lab.test(
    "status.subresource",
    {
      en: "The status subresource changes only the status",
      zh: "通过 status 子资源只能改 status",
    },
    (t) => {
      const sent: CustomResource = {
        ...stored,
        metadata: { ...metadata, labels: { a: "b" } },
        spec: { replicas: 9 },
        status: { readyReplicas: 0 },
      };
      const object = update(t, sent, (object, old) =>
        t.student.strategy.prepareForStatusUpdate(object, old),
      );
      t.expect(object, {
        en: "An update to the status subresource also changes the spec and adds a label. Only the status change should be kept",
        zh: "对 status 子资源的更新还改了 spec、加了标签。只有 status 的修改应生效",
      }).toEqual({ ...stored, status: { readyReplicas: 0 } });
      const { status: _, ...withoutStatus } = stored;
      const bare = update(
        t,
        { metadata: { name: "main", generation: 9 }, data: 1 },
        (object, old) => t.student.strategy.prepareForStatusUpdate(object, old),
      );
      t.expect(bare, {
        en: "An update to the status subresource has no status or spec, but sets generation 9 and a new field. Its only effect should be to clear the status",
        zh: "对 status 子资源的更新不带 status 和 spec，却带有 generation 9 和一个新字段。它只应清除 status",
      }).toEqual(withoutStatus);
    },
  );

  lab.test(
    "status.any-field",
    {
      en: "A change to any field outside metadata increments the generation, which clients cannot set",
      zh: "metadata 之外的每个字段都影响 generation，客户端不能自己设置它",
    },
    (t) => {
      const ready = { status: { ready: 1 } };
      const idle = { status: { ready: 0 } };
      const cases: [
        old: object,
        sent: object,
        hasStatus: boolean,
        expected: object,
        generation: number,
      ][] = [
        [{ data: 1 }, { data: 2 }, true, { data: 2 }, 5],
        [{}, { data: 1 }, true, { data: 1 }, 5],
        [{ data: 1 }, {}, true, {}, 5],
        [{ spec: { a: 1, b: 2 } }, { spec: { b: 2, a: 1 } }, false, { spec: { a: 1, b: 2 } }, 4],
        [ready, {}, true, ready, 4],
        [{}, ready, true, {}, 4],
        [ready, { ...idle, data: 1 }, true, { ...ready, data: 1 }, 5],
        [ready, {}, false, {}, 5],
      ];
      for (const [old, sent, hasStatus, expected, number] of cases) {
        const object: CustomResource = {
          ...deepCopy(sent),
          metadata: { generation: 9, labels: { a: "b" } },
        };
        t.student.strategy.prepareForUpdate(
          object,
          { ...deepCopy(old), metadata: { generation: 4 } },
          hasStatus,
        );
        t.expect(object as unknown, {
          en: `${JSON.stringify(old)} at generation 4 is updated to ${JSON.stringify(sent)}, ${hasStatus ? "with" : "without"} the status subresource. The client also sends a label and generation 9. The label should be kept, and that generation should be ignored`,
          zh: `把 generation 为 4 的 ${JSON.stringify(old)} 更新为 ${JSON.stringify(sent)}（${hasStatus ? "有" : "没有"} status 子资源）。客户端还发来了一个标签和 generation 9，前者应保留，后者应忽略`,
        }).toEqual({ ...expected, metadata: { generation: number, labels: { a: "b" } } });
      }
    },
  );
}
