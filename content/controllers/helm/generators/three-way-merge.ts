import { patchSchemaOf } from "@/labs/helm/solution/schema";
import { applyStrategicMergePatch } from "@/labs/helm/solution/strategic";
import { threeWayPatch } from "@/labs/helm/solution/update";
import { generator, sentences, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const settings = {
  log: ["info", "debug", "warn"],
  region: ["eu", "us", "asia"],
  cache: ["redis", "memory", "disk"],
  theme: ["light", "dark", "auto"],
  workers: ["2", "4", "8"],
};

/** A key's value in the previous manifest, the live object and the new manifest, as an index into its values. */
const histories: readonly (readonly (number | undefined)[])[] = [
  [0, 0, undefined],
  [0, 1, undefined],
  [undefined, 0, undefined],
  [undefined, 0, undefined],
  [0, 1, 0],
  [0, undefined, 0],
  [0, 1, 2],
  [undefined, 0, 1],
];

interface Row {
  readonly key: string;
  readonly values: readonly (string | undefined)[];
}

/** The ConfigMap's data after the reference's upgrade. */
function upgrade(rows: readonly Row[]): Record<string, string | undefined> {
  const [previous = {}, live = {}, next = {}] = [0, 1, 2].map((column) => {
    const entries = rows.map(({ key, values }) => [key, values[column]] as const);
    const data = Object.fromEntries(entries.filter(([, value]) => value !== undefined));
    return { data: { ...data, app: "shop" } };
  });
  const schema = patchSchemaOf("v1", "ConfigMap") ?? {};
  const patch = threeWayPatch(previous, next, live, schema);
  return (
    applyStrategicMergePatch<{ data?: Record<string, string> }>(live, patch, schema).data ?? {}
  );
}

function explain({ key, values: [previous, live] }: Row, result: string | undefined): Text {
  if (result === undefined) {
    return {
      en: `\`${key}\` was in the previous manifest and is not in the new one, so it is deleted.`,
      zh: `\`${key}\` 在旧清单里有，新清单里没有，所以被删除。`,
    };
  }
  if (result === live) {
    return {
      en: `\`${key}\` is in neither manifest, so it is someone else's, and stays.`,
      zh: `两份清单里都没有 \`${key}\`，它是别人加的，原样保留。`,
    };
  }
  return result === previous
    ? {
        en: `The chart has not changed \`${key}\`, but the live object differs from the new manifest, so it is set to \`${result}\` again.`,
        zh: `chart 没改 \`${key}\`，但线上对象和新清单不一致，所以它被改回 \`${result}\`。`,
      }
    : {
        en: `The new manifest sets \`${key}\` to \`${result}\`, which overwrites the edit in the cluster.`,
        zh: `新清单把 \`${key}\` 设为 \`${result}\`，覆盖了线上的手工修改。`,
      };
}

export default generator({
  title: { en: "The result of a three-way merge", zh: "三方合并的结果" },
  section: "merge",
  draw(random) {
    const chosen = shuffled(random, histories).slice(0, 2);
    if (String(chosen[0]) === String(chosen[1])) return undefined;
    const keys = shuffled(random, Object.entries(settings));
    const rows = chosen.map((history, i): Row => {
      const [key, pool] = keys[i]!;
      const values = shuffled(random, pool);
      return { key, values: history.map((index) => (index === undefined ? index : values[index])) };
    });
    const merged = upgrade(rows);

    // Each key ends up as in the live object or as in the new manifest. All four pairs are offered.
    const [first = [], second = []] = rows.map((row) =>
      row.values.slice(1).map((value) => ({ row, value })),
    );
    const options = first.flatMap((one) =>
      second.map((other) => {
        const pair = [one, other];
        const wrong = pair.filter(({ row, value }) => value !== merged[row.key]);
        const shown = pair.map(({ row: { key }, value }) =>
          value === undefined
            ? { en: `no \`${key}\``, zh: `没有 \`${key}\`` }
            : { en: `\`${key}: ${value}\``, zh: `\`${key}: ${value}\`` },
        );
        const explained = wrong.length > 0 ? wrong : pair;
        return {
          value: String(pair.map(({ value }) => value)),
          text: {
            en: shown.map(({ en }) => en).join(", "),
            zh: shown.map(({ zh }) => zh).join("，"),
          },
          reason: sentences(...explained.map(({ row }) => explain(row, merged[row.key]))),
        };
      }),
    );
    const absent = { en: "not set", zh: "没有" };

    return {
      given: [
        {
          en: "Someone may have edited a release's ConfigMap by hand. Now `helm upgrade` applies a new manifest with a three-way merge, not with server-side apply.",
          zh: "一个 release 的 ConfigMap 可能被人手工改过。现在 `helm upgrade` 用三方合并（而不是服务端应用）来应用新清单。",
        },
        {
          caption: { en: "The ConfigMap's keys", zh: "ConfigMap 中的 key" },
          columns: [
            { en: "Key", zh: "key" },
            { en: "Previous manifest", zh: "旧清单" },
            { en: "Live object", zh: "线上对象" },
            { en: "New manifest", zh: "新清单" },
          ],
          rows: rows.map(({ key, values }) => [
            `\`${key}\``,
            ...values.map((value) => (value === undefined ? absent : `\`${value}\``)),
          ]),
        },
      ],
      prompt: {
        en: "What does the live object have after the upgrade?",
        zh: "升级之后，线上对象里是什么？",
      },
      answer: String(rows.map(({ key }) => merged[key])),
      options,
    };
  },
});
