/** Runs the examples in docs/world.md, and checks its list of modules. */
import { readFileSync } from "node:fs";
import { transform } from "sucrase";
import { expect, it } from "vitest";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";

const manual = readFileSync(new URL("../../docs/world.md", import.meta.url), "utf8");
const load = async (name: string) =>
  (await (name === "@reconcile/api"
    ? import("@reconcile/api")
    : import(/* @vite-ignore */ `${name.replace("@/labs/world", ".")}.ts`))) as object;

const examples = manual.split(/^## /m).flatMap((section) => {
  const code = /^```ts\r?\n([^]*?)^```/m.exec(section)?.[1];
  return code === undefined ? [] : [{ title: section.split("\n")[0], code }];
});

it.each(examples)("the example in $title passes", async ({ code }) => {
  expect.hasAssertions();
  const modules = new Map<string, object>();
  for (const [, name = ""] of code.matchAll(/ from "(.*)";/g)) modules.set(name, await load(name));
  const body = transform(code, { transforms: ["typescript", "imports"] }).code;
  const run = (0, eval)(`async (t, require) => {${body}\n}`) as (...args: unknown[]) => unknown;
  const t = {
    sim: () => new Simulation({ seed: 1, drain }),
    expect: (actual: unknown, { en }: { en: string }) => expect(actual, en),
  };
  await run(t, (name: string) => modules.get(name));
});

it("lists only exports that exist", async () => {
  const rows = [...manual.split("## Other modules")[1]!.matchAll(/^\| `(.+?)` \| (.+?) \|/gm)];
  expect(rows.length).toBeGreaterThan(10);
  for (const [, file, names = ""] of rows) {
    expect(Object.keys(await load(`@/labs/world/${file}`)), file).toEqual(
      expect.arrayContaining(names.match(/\w+/g) ?? []),
    );
  }
});
