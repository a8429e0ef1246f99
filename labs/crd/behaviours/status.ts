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
    en: "The stored object, which others may be reading",
    zh: "已存储的对象，可能还有别人在读",
  }).toEqual(stored);
  return journey.show("prepared", object);
}

const generation = ({ metadata }: CustomResource) => metadata?.generation;

export function statusTests(lab: Builder): void {
  const { metadata } = stored;

  lab.test(
    "status.create",
    {
      en: "A new object begins with generation 1, and without a status",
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
        en: "A new Database whose client has sent a status. The kind has the status subresource",
        zh: "新建 Database 时客户端写了 status。这个类型有 status 子资源",
      }).toEqual(expected);
      t.expect(create(false), {
        en: "The same, for a kind without the subresource. There, the status is a field like any other",
        zh: "同样的请求，但类型没有 status 子资源。这时 status 只是普通字段",
      }).toEqual({ ...expected, status: { readyReplicas: 5 } });
      for (const object of [{}, { metadata: { generation: 7 } }] as CustomResource[]) {
        const sent = JSON.stringify(object);
        t.student.strategy.prepareForCreate(object, false);
        t.expect(object, {
          en: `The new object ${sent} after prepareForCreate`,
          zh: `新对象 ${sent} 经过 prepareForCreate 之后`,
        }).toEqual({ metadata: { generation: 1 } });
      }
    },
  );

  lab.test(
    "status.update",
    {
      en: "An update of the object does not change the status",
      zh: "更新对象不会改动 status",
    },
    (t) => {
      const sent = { ...stored, status: { readyReplicas: 5 } };
      const object = update(t, sent, (object, old) =>
        t.student.strategy.prepareForUpdate(object, old, true),
      );
      t.expect(object, {
        en: "An update that changes nothing but the status, which has a subresource. There is nothing new, and no new generation",
        zh: "更新只改了 status，而 status 有自己的子资源。没有任何变化，generation 也不变",
      }).toEqual(stored);
    },
  );

  lab.test(
    "status.generation",
    {
      en: "A change of the spec is a new generation, one of the metadata is not",
      zh: "spec 变了，generation 加一；metadata 变了则不加",
    },
    (t) => {
      const prepare = (object: CustomResource, old: CustomResource) =>
        t.student.strategy.prepareForUpdate(object, old, true);
      t.expect(
        [
          generation(update(t, { ...stored, spec: { replicas: 2 } }, prepare)),
          generation(
            update(t, { ...stored, metadata: { ...metadata, labels: { a: "b" } } }, prepare),
          ),
        ],
        {
          en: "The generation, 4 so far, after a change of spec.replicas; and after a new label instead",
          zh: "generation 原来是 4。改了 spec.replicas 之后；或者只加了一个标签之后",
        },
      ).toEqual([5, 4]);
    },
  );

  lab.test(
    "status.without",
    {
      en: "Without the status subresource, a new status is a new generation",
      zh: "没有 status 子资源时，写 status 也会让 generation 加一",
    },
    (t) => {
      const object = update(t, { ...stored, status: { readyReplicas: 5 } }, (object, old) =>
        t.student.strategy.prepareForUpdate(object, old, false),
      );
      t.expect(object, {
        en: "The same update for a kind without the subresource. An operator that waits for new generations wakes itself",
        zh: "同样的更新，但类型没有 status 子资源。等待新 generation 的 Operator 会被自己的写入唤醒",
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
      en: "Through the status subresource nothing but the status changes",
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
        en: "An update of the subresource with another status, another spec and a new label",
        zh: "对 status 子资源的更新，带有新的 status、新的 spec 和新的标签",
      }).toEqual({ ...stored, status: { readyReplicas: 0 } });
      const { status: _, ...withoutStatus } = stored;
      const bare = update(
        t,
        { metadata: { name: "main", generation: 9 }, data: 1 },
        (object, old) => t.student.strategy.prepareForStatusUpdate(object, old),
      );
      t.expect(bare, {
        en: "An update of the subresource with no status and no spec, but with generation 9 and a new field data",
        zh: "对子资源的更新没有 status 和 spec，但带有 generation 9 和新字段 data",
      }).toEqual(withoutStatus);
    },
  );

  lab.test(
    "status.any-field",
    {
      en: "Every field outside of metadata counts for the generation, and the client cannot set it",
      zh: "metadata 之外的每个字段都影响 generation，客户端不能自己设置它",
    },
    (t) => {
      const [ready, idle] = [{ status: { ready: 1 } }, { status: { ready: 0 } }];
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
          en: `An update from ${JSON.stringify(old)} in generation 4 to ${JSON.stringify(sent)}, ${hasStatus ? "with" : "without"} the status subresource. The client also sends a label and generation 9`,
          zh: `把 generation 为 4 的 ${JSON.stringify(old)} 更新为 ${JSON.stringify(sent)}，${hasStatus ? "有" : "没有"} status 子资源。客户端还发来了一个标签和 generation 9`,
        }).toEqual({ ...expected, metadata: { generation: number, labels: { a: "b" } } });
      }
    },
  );
}
