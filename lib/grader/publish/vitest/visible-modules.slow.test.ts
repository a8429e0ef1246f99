import { expect, it } from "vitest";
import { publishFiles } from "../../__fixtures__/vitest-lab";

const solution = "export const double = (n: number) => 2 * n;";

it("gives browsers only the parts of a helper that visible tests use", async () => {
  const lab = await publishFiles({
    "README.md": "# Double",
    "starter/double.ts": "export const double = (n: number) => n;",
    "solution/double.ts": solution,
    "large.json": "[[434343, 868686]]",
    "cases.ts": `import large from "./large.json";
      const pair = (n: number) => [n, 2 * n];
      const small = 424242;
      export const visible = [pair(111)];
      const registered = visible.push(pair(222));
      // The answer to 454545.
      export const hidden = [pair(small), ...large];
      export default function listMore() {
        return [pair(444444)];
      }`,
    "double.test.ts": `import { visible } from "./cases";
      import { double } from "./double";
      it("doubles", () => {
        expect(visible).toHaveLength(2);
        for (const [n, twice] of visible) expect(double(n), { hidden: "no" }.hidden).toBe(twice);
      });`,
    "double.hidden.test.ts": `import listMore, { hidden, visible } from "./cases";
      import { double } from "./double";
      it("doubles others", () => {
        for (const [n, twice] of [...visible, ...hidden, ...listMore()]) expect(double(n)).toBe(twice);
      });`,
  });

  expect(`${lab.bundle}${lab.testSources}`.match(/424242|434343|444444|454545/g)).toBeNull();
  expect(lab.testSources).toContain("pair(111)");
  expect((await lab.run({ "double.ts": solution })).tests[0]?.status).toBe("passed");

  const table = "export const double = (n: number) => (n < 1000 ? 2 * n : 0);";
  const { tests } = await lab.grade({ "double.ts": table });
  expect(tests.map(({ status }) => status)).toEqual(["passed", "failed"]);
});

it("follows each name of an import or export list by itself", async () => {
  const lab = await publishFiles({
    "README.md": "# Double",
    "starter/double.ts": "export const double = (n: number) => n;",
    "solution/double.ts": solution,
    "pairs.ts": `const pair = (n: number) => [n, 2 * n];
      const open = [pair(111)];
      const secret = [pair(424242)];
      export {
        open,
        secret,
      };
      export default [pair(222)];`,
    "cases.ts": `import first, { secret, open as others } from "./pairs";
      export const visible = [...first, ...others];
      export const hidden = secret;`,
    "double.test.ts": `import { visible } from "./cases";
      import { double } from "./double";
      it("doubles", () => expect(visible.map(([n]) => double(n))).toEqual([444, 222]));`,
    "double.hidden.test.ts": `import { hidden } from "./cases";
      import { double } from "./double";
      it("doubles others", () => expect(double(hidden[0][0])).toBe(hidden[0][1]));`,
  });

  expect(`${lab.bundle}${lab.testSources}`).not.toContain("424242");
  expect((await lab.run({ "double.ts": solution })).tests[0]?.status).toBe("passed");
});

const publishCases = (
  name: string,
  cases: string,
  binding: string,
  uses: readonly string[],
  more = {},
) => {
  const [visible, hidden] = uses.map(
    (list) => `import ${binding} from "./${name}";
      import { double } from "./double";
      it("doubles", () => {
        for (const { n } of ${list}) expect(double(n)).toBe(2 * n);
      });`,
  );
  return publishFiles({
    "README.md": "# Double",
    "starter/double.ts": "export const double = (n: number) => n;",
    "solution/double.ts": solution,
    [name]: cases,
    ...more,
    "double.test.ts": visible!,
    "double.hidden.test.ts": hidden!,
  });
};

it("follows members through `import * as` and `export *`, and cuts an unused export that has them", async () => {
  const data = `const first = [{ n: 1 }];
    const more = [{ n: 424242 }];
    const both = [...first, ...more];
    export { first, more, both };`;
  const uses = ["all.first", "all.more"];
  const lab = await publishCases("cases.ts", 'export * from "./data";', "* as all", uses, {
    "data.ts": data,
  });

  expect(`${lab.bundle}${lab.testSources}`).not.toContain("424242");
  expect((await lab.run({ "double.ts": solution })).tests[0]?.status).toBe("passed");
});

it("keeps an unused export that sets up what visible tests need", async () => {
  const cases = `export const first = [];
    export const add = (n) => first.push({ n });
    export const count = add(424242);`;
  const lab = await publishCases("cases.ts", cases, "* as all", [
    "all.first",
    "[{ n: all.add(2) }]",
  ]);

  expect(lab.bundle).toContain("424242");
});

it.each([
  [
    "cases.ts",
    "const data = { open: [{ n: 1 }],\nhidden: [{ n: 2 }] };\nexport default (key) => data[key];",
    'all("open")',
    'all("hidden")',
  ],
  [
    "cases.json",
    '[{ "n": 1 },\n{ "n": 2, "hidden": true }]',
    "all.slice(0, 1)",
    "all.filter((each) => each.hidden)",
  ],
  ["cases.json", '{ "open": [{ "n": 1 }],\n"hidden": [{ "n": 2 }] }', "all.open", "all.hidden"],
  ["cases.json", '{ "open": [{ "n": 1 }],\n"secret": [{ "n": 2 }] }', "all.open", 'all["secret"]'],
  [
    "cases.json",
    '[{ "n": 1, "hidden": false },\n{ "n": 2, "hidden": true }]',
    "all.filter((each) => !each.hidden)",
    "all",
  ],
  [
    "cases.ts",
    "const open = [{ n: 1 }], hiddenCases = [{ n: 2 }];\nexport default { open, hiddenCases };",
    "all.open",
    "all.hiddenCases",
  ],
])(
  "refuses hidden cases in a value that visible tests need: %s %s",
  async (name, text, ...uses) => {
    await expect(publishCases(name, text, "all", uses)).rejects.toThrow(
      `${name}:2: students would get`,
    );
  },
);

it("accepts shared data whose field only happens to have such a name", async () => {
  const cases = '[{ "n": 1, "secret": { "n": 2 }, "private": [{ "n": 3 }], "hidden": true }]';
  const uses = ["all[0].private", "[all[0].secret, ...all[0].private]"];
  const lab = await publishCases("cases.json", cases, "all", uses);

  expect((await lab.run({ "double.ts": solution })).tests[0]?.status).toBe("passed");
});
