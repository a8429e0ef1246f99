import { frozen } from "@/labs/world/testing/given";
import { parseExpression, parseLicense } from "../starter/spdx";
import type { Builder, Context } from "./student";

export const licenseStage = { en: "Stage 4: licenses", zh: "阶段 4：许可证" };

export const known = {
  licenses: [
    "MIT",
    "ISC",
    "Apache-2.0",
    "MPL-1.1",
    "MPL-2.0",
    "GPL-2.0-only",
    "GPL-2.0-or-later",
    "GPL-3.0-only",
    "BUSL-1.1",
  ],
  exceptions: ["Classpath-exception-2.0", "GCC-exception-2.0"],
};

function expectUsable(t: Context, text: string, approved: string[], expected: boolean) {
  const usable = t.student.licenses.satisfies(
    frozen(parseExpression(text, known)),
    frozen(approved.map((each) => parseLicense(each, known))),
  );
  t.expect(usable, {
    en: `The approved licenses are ${approved.join(", ")}. satisfies gave the wrong result for "${text}"`,
    zh: `白名单是 ${approved.join("、")}，satisfies 对“${text}”的判断有误`,
  }).toBe(expected);
}

/**
 * Audits a project that depends on `direct` and approves only MIT. Each package is its license, then
 * its dependencies.
 */
export function audit(t: Context, graph: Record<string, string[]>, direct = ["web"]): string[] {
  const packages = new Map(
    Object.entries(graph).map(([name, [text, ...dependencies]]) => [
      name,
      { license: text ? parseExpression(text, known) : undefined, dependencies },
    ]),
  );
  const given = frozen([...direct]);
  const unusable = [
    ...t.student.licenses.audit(given, packages, frozen([{ license: "MIT" }])),
  ].sort();
  return unusable;
}

export function licenseTests(lab: Builder): void {
  lab.test(
    "licenses.choice",
    { en: "OR is a choice, and AND needs both", zh: "OR 任选其一，AND 都要遵守" },
    (t) => {
      expectUsable(t, "MIT", ["ISC", "MIT"], true);
      expectUsable(t, "BUSL-1.1 OR MIT", ["MIT"], true);
      expectUsable(t, "MIT AND BUSL-1.1", ["MIT"], false);
      expectUsable(t, "(MIT OR MPL-2.0) AND ISC", ["ISC", "MIT"], true);
      expectUsable(t, "MIT OR BUSL-1.1", ["MIT"], true);
      expectUsable(t, "MIT OR ISC", ["ISC", "MIT"], true);
      expectUsable(t, "BUSL-1.1 OR ISC", ["MIT"], false);
      expectUsable(t, "BUSL-1.1 AND MIT", ["MIT"], false);
      expectUsable(t, "BUSL-1.1 AND ISC", ["MIT"], false);
      expectUsable(t, "BUSL-1.1 OR (MIT AND MPL-2.0)", ["MIT"], false);
      expectUsable(t, "MIT AND (BUSL-1.1 OR ISC)", ["ISC", "MIT"], true);
      t.expect(t.student.licenses.satisfies(frozen({ license: "MIT" }), []), {
        en: 'With no approved licenses, "MIT" should not be usable',
        zh: "白名单为空时，“MIT”不应可用",
      }).toBe(false);
    },
  );

  lab.test(
    "licenses.versions",
    {
      en: '"Or later" lets you pick a newer version',
      zh: "带 or-later 的许可证可以改用更新的版本",
    },
    (t) => {
      expectUsable(t, "GPL-2.0-or-later", ["GPL-3.0-only"], true);
      expectUsable(t, "GPL-2.0-only", ["GPL-3.0-only"], false);
      expectUsable(t, "GPL-3.0-only", ["GPL-2.0-or-later"], true);
      expectUsable(t, "MPL-1.1+", ["MPL-2.0"], true);
    },
  );

  lab.test(
    "licenses.exception",
    { en: "The exception has to match too", zh: "例外条款也要一致" },
    (t) => {
      const classpath = "GPL-2.0-only WITH Classpath-exception-2.0";
      expectUsable(t, classpath, [classpath], true);
      expectUsable(t, "GPL-2.0-only", [classpath], false);
      expectUsable(t, classpath, ["GPL-2.0-only"], false);
      expectUsable(t, classpath, ["GPL-2.0-only WITH GCC-exception-2.0"], false);
      expectUsable(t, classpath, ["GPL-2.0-only", classpath], true);
      expectUsable(t, classpath, ["GPL-2.0-only", "MIT WITH Classpath-exception-2.0"], false);
      expectUsable(
        t,
        "GPL-2.0-or-later WITH Classpath-exception-2.0",
        ["GPL-3.0-only WITH Classpath-exception-2.0"],
        true,
      );
    },
  );

  lab.test(
    "licenses.category",
    { en: "OR takes the better category, and AND the worse", zh: "OR 取较好的类别，AND 取较差的" },
    (t) => {
      for (const [text, expected] of [
        ["GPL-3.0-only OR MIT", "A"],
        ["MIT OR MPL-2.0", "A"],
        ["GPL-3.0-only OR MPL-2.0", "B"],
        ["GPL-3.0-only OR BUSL-1.1", "X"],
        ["MPL-2.0 AND GPL-3.0-only", "X"],
        ["GPL-3.0-only AND MIT", "X"],
        ["MIT AND ISC", "A"],
        ["MIT AND (GPL-2.0-only OR MPL-2.0)", "B"],
        ["(MPL-2.0 OR GPL-2.0-only) AND MIT", "B"],
      ] as const) {
        t.expect(t.student.licenses.asfCategory(frozen(parseExpression(text, known))), {
          en: `asfCategory gave the wrong category for "${text}"`,
          zh: `asfCategory 对“${text}”的分类有误`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "licenses.transitive",
    { en: "The audit covers indirect dependencies too", zh: "间接依赖同样要检查" },
    (t) => {
      const graph = {
        web: ["MIT", "orm"],
        orm: ["BUSL-1.1", "driver"],
        driver: ["GPL-3.0-only", "orm"],
        unused: ["BUSL-1.1"],
      };
      t.expect(audit(t, graph), {
        en: 'Only MIT is approved, and the dependencies are web (MIT) → orm (BUSL) → driver (GPL) → orm. audit should report "orm" and "driver", but not a package that nothing depends on',
        zh: "白名单只有 MIT，依赖链是 web（MIT）→ orm（BUSL）→ driver（GPL）→ orm。audit 应报告 orm 和 driver，不应报告未被依赖的包",
      }).toEqual(["driver", "orm"]);
      const shared = {
        web: ["MIT", "log", "orm"],
        cli: ["ISC", "orm", "csv"],
        log: ["MIT", "web"],
        orm: ["BUSL-1.1"],
        csv: ["ISC"],
      };
      t.expect(audit(t, shared, ["web", "cli", "orm", "cli"]), {
        en: 'The package "cli" (ISC) is listed twice as a direct dependency, and depends on "csv" (ISC). Three dependency paths lead to "orm" (BUSL). audit should report each unusable package once',
        zh: "cli（ISC）在直接依赖里出现两次，它依赖 csv（ISC）；orm（BUSL）有三条依赖路径。每个不可用的包只应报告一次",
      }).toEqual(["cli", "csv", "orm"]);
      t.expect(audit(t, { web: ["BUSL-1.1 OR MIT", "orm"], orm: ["MIT AND BUSL-1.1"] }), {
        en: 'Only MIT is approved, and "web" (BUSL OR MIT) depends on "orm" (MIT AND BUSL). audit should report only "orm"',
        zh: "白名单只有 MIT，web（BUSL OR MIT）依赖 orm（MIT AND BUSL）。audit 只应报告 orm",
      }).toEqual(["orm"]);
    },
  );

  lab.test(
    "licenses.none",
    { en: "A package without a license is unusable", zh: "没有许可证的包不能使用" },
    (t) => {
      t.expect(audit(t, { web: ["MIT", "snippet", "unknown"], snippet: [] }), {
        en: 'The package "web" depends on "snippet", which has no license, and on "unknown", which isn\'t in the map. audit should report both',
        zh: "包 web 依赖没有许可证的 snippet，以及不在 Map 里的 unknown。audit 应报告两者",
      }).toEqual(["snippet", "unknown"]);
      t.expect(audit(t, { web: ["", "orm", "gone"], orm: ["BUSL-1.1", "gone"] }, ["lost", "web"]), {
        en: 'The package "web" has no license, but you still ship its dependencies, so audit should check them too. It should also report "lost" and "gone", which aren\'t in the map',
        zh: "包 web 没有许可证，但它的依赖照样会发布，audit 也应检查。不在 Map 里的 lost 和 gone 同样应报告",
      }).toEqual(["gone", "lost", "orm", "web"]);
    },
  );
}
