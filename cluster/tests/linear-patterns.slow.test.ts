// @isolated: replacing a method of String slows down everything that runs after it.
/** A pattern that makes a backtracking engine take exponential time must cost work in proportion to the text. */
import { expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { Session } from "@/cluster/session/session";
import { Expressions, type Evidence } from "../missions/expressions";

const kit = readClusterBundle();
const session = new Session({ kit, drain, nodes: 0, addons: [] });
const pattern = "^(a+)+$";

/** Counts how often a character of the text is read. JavaScript's own engine reads none that way, so it fails on the short text. */
async function expectLinear(refuses: (text: string) => Promise<boolean> | boolean): Promise<void> {
  const { charCodeAt } = String.prototype;
  for (const length of [16, 2_000]) {
    const text = `${"a".repeat(length)}!`;
    let reads = 0;
    String.prototype.charCodeAt = function (this: string, index) {
      if (this === text) reads++;
      return charCodeAt.call(this, index);
    };
    try {
      expect(await refuses(text)).toBe(true);
    } finally {
      String.prototype.charCodeAt = charCodeAt;
    }
    expect(reads).toBeGreaterThanOrEqual(length);
    expect(reads).toBeLessThan(10 * length);
  }
}

it.each([
  ["pattern", { pattern }, "should match"],
  ["rule", { "x-kubernetes-validations": [{ rule: `self.matches('${pattern}')` }] }, "failed rule"],
])("checks a custom resource's %s in linear time", async (name, check, message) => {
  const apply = (object: object) =>
    session.play([
      `echo '${JSON.stringify(object).replaceAll("'", "'\\''")}' | kubectl create -f -`,
    ]);
  const properties = { word: { type: "string", maxLength: 4_000, ...check } };
  const schema = { openAPIV3Schema: { type: "object", properties } };
  await apply({
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${name}s.example.com` },
    spec: {
      group: "example.com",
      scope: "Cluster",
      names: { plural: `${name}s`, kind: name },
      versions: [{ name: "v1", served: true, storage: true, schema }],
    },
  });
  await session.play(["sleep 1"]);
  const object = { apiVersion: "example.com/v1", kind: name, metadata: { name } };
  await expectLinear(async (word) => (await apply({ ...object, word })).includes(message));
});

it("evaluates `matches` in a mission's goal in linear time, and a stored draw's lookahead", async () => {
  const holds = (source: string, output: string) => {
    // The expression reads only `output`. The rest of the evidence does nothing.
    const used = { elapsed: () => 0, output: () => output, visitors: { results: {} } };
    const evidence = new Proxy(used, { get: (_, key) => Reflect.get(used, key) ?? (() => {}) });
    return new Expressions(kit, evidence as unknown as Evidence).evaluate(source);
  };
  await expectLinear((text) => holds(`output.matches('${pattern}')`, text) === false);
  expect(holds("output.matches('a(?=b)') && output.endsWith('.matches(')", "ab.matches(")).toBe(
    true,
  );
});
