import { createHash } from "node:crypto";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { enabledCharts, importValues } from "./solution/dependencies";
import { sha1, sha2 } from "./starter/checksums";
import { treeOf } from "./starter/flags";
import { satisfies } from "./starter/semver";
import { parseYaml } from "./starter/yaml_parser";
import { toYaml } from "./starter/yaml_printer";

it.each([0, 49, 50, 106, 200])(
  "computes the same checksums as Node with %i bytes of padding",
  (length) => {
    const text = `调和${"x".repeat(length)}`;
    expect([sha1(text), sha2(text, 256), sha2(text, 512)]).toEqual(
      ["sha1", "sha256", "sha512"].map((name) => createHash(name).update(text).digest("hex")),
    );
  },
);

it("reads back the YAML that it writes", async () => {
  const text = fc.string({
    unit: fc.constantFrom(..."a1 \n:#-'\"{,\\", "yes", "some longer words ".repeat(3)),
  });
  const tree = fc.dictionary(
    text,
    fc.oneof(
      text,
      fc.integer(),
      fc.array(fc.dictionary(text, text, { maxKeys: 2 }), { maxLength: 2 }),
    ),
  );
  await fc.assert(
    fc.property(tree, (value) => void expect(parseYaml(`${toYaml(value)}\n`)).toEqual(value)),
    { seed: 1, numRuns: 60 },
  );
});

it.each([
  "base: &b\n  a: 1\nother:\n  <<: *b\n  c: [*b, {d: 'it''s'}]",
  "\ufeff---\r\na: on # comment\r\nb:\r\n- 010\r\n- - http://x#z\r\n",
  "a: >-\n  one\n  two\n\n  three\nb: long\n  line\nc: |+\n  kept\n\nd: !!str 1.10",
])("reads %j like the yaml package", (text) => {
  expect(parseYaml(text)).toEqual(parse(text, { version: "1.1" }));
});

it("matches a prerelease only against a range that names one", () => {
  expect(
    [">=1.23", ">=1.23-0", "~1.29-0"].map((range) => satisfies("v1.30.2-eks-1", range)),
  ).toEqual([false, true, false]);
});

it("merges the documents of a values file, and the later one wins", () => {
  const text = [
    "---\nimage: {name: shop, tag: a}\nports: [80, 443]\ndebug: true",
    "--- # production\nimage: {tag: b}\nports: [8443]\ndebug: null",
    "---\n# empty",
    "---\r\nbanner: |\n  ---\n",
  ].join("\n");
  expect(treeOf({ kind: "-f", text })).toEqual({
    image: { name: "shop", tag: "b" },
    ports: [8443],
    debug: null,
    banner: "---\n",
  });
  expect(() => treeOf({ kind: "-f", text: "a: 1\n---\n- b\n" })).toThrow("must contain a map");
});

it("imports values from enabled subcharts only, below the parent's own values", () => {
  const exporting = (name: string, port: number) => ({
    name,
    version: "1.0.0",
    values: { exports: { connection: { db: { port, user: name } } } },
  });
  const subcharts = [exporting("mysql", 3306), exporting("postgres", 5432)];
  const chart = {
    name: "shop",
    values: { db: { user: "shop" } },
    subcharts,
    dependencies: subcharts.map(({ name, version }) => ({
      name,
      version,
      condition: `${name}.enabled`,
      importValues: ["connection"],
    })),
  };
  const imported = (values = {}) => importValues(enabledCharts(chart, values)).values?.["db"];
  expect(imported()).toEqual({ port: 3306, user: "shop" });
  expect(imported({ mysql: { enabled: false } })).toEqual({ port: 5432, user: "shop" });
});
