import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { root } from "../../launcher/root.mjs";

const withPrivate = "export class A { private a = 1; b() { return this.a; } }";
const inComponent = (body: string) =>
  `import { useRef } from "react"; export function A({ a }: { a: boolean }) { ${body} }`;

/** A file, its text, and the rules that it breaks. */
const cases: [file: string, text: string, ...broken: string[]][] = [
  ["lib/sim/alias.ts", 'import "@/lib/db/client";', "imports"],
  ["lib/sim/relative.ts", 'export * from "../contract/lab";', "imports"],
  ["lib/sim/api.ts", 'export type { Pod } from "@reconcile/api";', "imports"],
  ["lib/sim/exempt.test.ts", 'import "@/lib/db/client";'],
  ["lib/ui/later.ts", "void import(`@/labs/views`);", "imports"],
  ["lib/ui/script.ts", 'import "@/scripts/shared/built-labs";', "imports"],
  ["lib/ui/allowed.ts", 'import "@/lib/contract/lab"; import "./later"; import "react";'],
  ["lib/ui/undeclared.test.ts", 'import "postcss/lib/parse";', "declared-packages"],
  ["lib/unheard-of/a.ts", 'import "@/lib/sim";', "imports"],
  ["lib/grader/harness/up.ts", 'import "../compile";', "imports"],
  ["app/[locale]/lab.ts", 'import "@/labs/a/solution";', "imports"],
  ["proxy.ts", 'import "./labs/a/solution";', "imports"],
  ["labs/a/ui.ts", 'import "@/lib/ui/button";', "imports"],
  ["labs/a/view/ui.ts", 'import "@/lib/ui/button"; import "../solution";'],
  ["labs/a/borrow.ts", 'import "@/labs/b/behaviours/c";', "no-restricted-imports"],
  ["labs/a/behaviours/borrow.ts", 'import "../../b/behaviours/c";', "no-restricted-imports"],
  ["labs/a/random.ts", "export const a = { int: (min: number) => min };", "complete-fakes"],
  ["labs/a/cast.ts", "export const a = { now: () => 0 } as unknown as Date;", "complete-fakes"],
  ["labs/a/constant.ts", "export const a = { now: () => 0 } as const;"],
  ["labs/a/cluster.ts", 'import "@/cluster/session/worker/worker";', "imports"],
  ["labs/world/lab.ts", 'import "@/labs/a/solution/b";', "no-restricted-imports"],
  ["labs/world/own.ts", 'import "@/labs/world/http/client"; import "@/labs/world/pods";'],
  ["content/a/b/inner.ts", 'import "@/cluster/kubernetes/node/heartbeat";', "public-imports"],
  ["content/a/b/relative.tsx", 'import "../../../lib/sim/core/kernel";', "public-imports"],
  ["content/a/b/scene.ts", 'export * from "@/labs/a/scenes/b";', "public-imports"],
  ["content/a/b/escape.ts", 'import "@/labs/world/../a/play";', "public-imports"],
  ["content/a/b/labs.ts", 'import "@/labs/a/solution"; import "@/labs/world/http/client";'],
  ["content/a/b/own.tsx", 'import "./labs"; import "react"; import "@reconcile/lesson";'],
  ["content/a/b/predictions.ts", 'import "@/labs/a/public/predictions"; import "@/lib/sim";'],
  ["content/state/etcd/private.ts", 'import "@/labs/a/figure";', "public-imports"],
  ["lib/ui/copy.ts", "void window.navigator.clipboard;", "works-over-http"],
  ["lib/ui/locks.ts", "export const { locks } = navigator;", "works-over-http"],
  ["lib/ui/id.ts", "crypto.randomUUID();", "works-over-http"],
  ["lib/ui/subtle.ts", "export const { subtle } = crypto;", "works-over-http"],
  ["lib/ui/caches.ts", "void caches;", "no-restricted-globals"],
  ["lib/content/yaml.ts", 'import { parse } from "yaml"; parse("");', "one-yaml-reader"],
  ["scripts/commands/yaml.ts", 'void import("yaml");', "one-yaml-reader"],
  ["lib/content/writes.ts", 'import { stringify } from "yaml"; stringify("");'],
  ["lib/content/bundles.ts", 'import { build } from "esbuild"; void build;', "one-bundler"],
  ["lib/ui/lazy.ts", 'import { lazy } from "react"; void lazy;', "one-loader"],
  ["lib/ui/loading/lazy.ts", 'import { lazy } from "react"; void lazy;'],
  ["app/dynamic.ts", 'import "next/dynamic";', "one-loader"],
  ["cluster/ui/then.ts", 'void import("./a").then(String);', "one-loader"],
  [
    "lib/ui/effect.ts",
    'export function useA() { useEffect(() => void import("./a"), []); }',
    "one-loader",
  ],
  ["labs/a/view/safe.ts", "export class A { componentDidCatch() {} }", "one-boundary"],
  ["lib/ui/private.ts", withPrivate, "private-members"],
  ["lib/sim/core/private.ts", withPrivate],
  ["cluster/tools/date.ts", 'void new Date("1/2/2026");', "same-in-every-realm"],
  ["cluster/tools/zone.ts", "export const a = (b: Date) => b.getHours();", "same-in-every-realm"],
  ["cluster/tools/locale.ts", '"a".localeCompare("b");', "same-in-every-realm"],
  ["cluster/tools/math.ts", "Math.exp(2);", "same-in-every-realm"],
  ["cluster/tools/host.ts", 'void new URL("a:b");', "no-undef"],
  ["cluster/tools/exact.ts", "export const a = (b: Date) => Math.max(b.getUTCHours(), Math.PI);"],
  ["cluster/ui/clock.ts", "void Date.now(); void URL;"],
  ["labs/a/view/cluster.ts", 'import "@/cluster/ui/a";', "imports"],
  [
    "cluster/kubernetes/node/a.ts",
    'import "@/labs/a/solution/b"; import "@/labs/world/http/client";',
  ],
  ["cluster/kubernetes/node/tests.ts", 'import "@/labs/a/behaviours/b";', "no-restricted-imports"],
  ["cluster/kubernetes/node/ui.ts", 'import "@/lib/ui/button";', "imports"],
  ["cluster/ui/a.ts", 'import "@/lib/ui/button"; import "../kubernetes/node/a";'],
  ["cluster/shell/up.ts", 'import "@/cluster/kubernetes/node/a";', "imports"],
  ["cluster/live/type.ts", 'export type { A } from "../session/session";', "imports"],
  [
    "cluster/tools/why/down.ts",
    'import "@/cluster/live/a"; import "../kubectl/a"; import "../tool";',
  ],
  ["cluster/kubernetes/node/sibling.ts", 'import "../network/a";', "imports"],
  ["cluster/kubernetes/node/parent.ts", 'import "../cluster";', "imports"],
  ["cluster/live/index-up.ts", 'import "@/cluster/missions";', "imports"],
  ["cluster/live/machines/own.ts", 'import "../faults"; import "./layout";'],
  ["cluster/live/unlisted/a.ts", 'import "../machines/layout";', "imports"],
  ["cluster/unlisted/a.ts", 'import "@/cluster/basics/version";', "imports"],
  ["lib/classes/scoring/down.ts", 'import "../model/a"; import "@/lib/classes/basics/a";'],
  ["lib/classes/model/up.ts", 'export type { A } from "../scoring/a";', "imports"],
  ["lib/classes/reports/table.ts", 'import "../actions";', "imports"],
  ["lib/content/read/down.ts", 'import "../check/a"; import "@/lib/content/model/a";'],
  ["lib/content/check/up.ts", 'export type { A } from "../read/a";', "imports"],
  ["lib/content/store/index-up.ts", 'import "../languages";', "imports"],
  ["lib/classes/model/json.ts", 'JSON.parse("{}");', "no-restricted-properties"],
  ["lib/site/cluster.ts", 'import "@/cluster/ui/a";', "imports"],
  ["lib/site/view.ts", 'import "@/labs/a/view/ui";', "imports"],
  ["scripts/build-tools/up.ts", 'import "../commands/check/main";', "script-imports"],
  ["scripts/shared/up.ts", 'void import("@/scripts/commands/backup");', "script-imports"],
  ["scripts/commands/a/other.ts", 'import "../b/main";', "script-imports"],
  ["scripts/commands/a/table.ts", 'import "..";', "script-imports"],
  ["scripts/commands/a/own.ts", 'import "./main"; import "../../shared/a";'],
  ["scripts/commands/index.ts", 'import "./b";'],
  ["scripts/launcher/compiled.mjs", 'import "../shared/guides";', "script-imports"],
  ["scripts/commands/down.ts", 'import "../build-tools/steps";'],
  ["app/cluster.ts", 'import "@/cluster/kubernetes/node/a";', "imports"],
  ["labs/a/solution/unused.ts", "export function f(a: number) {}", "no-unused-vars"],
  ["labs/a/starter/unused.ts", "export function f(a: number) {}"],
  ["lib/ui/hook.ts", inComponent("if (a) useRef(0);"), "rules-of-hooks"],
  ["lib/ui/ref.tsx", inComponent("const r = useRef(a); return <p>{r.current}</p>;"), "refs"],
  ["app/code.tsx", "export const a = <code>get</code>;", "survives-translation"],
  ["app/marked.tsx", 'export const a = <pre translate="no"><code>get</code></pre>;'],
  ["app/option.tsx", "export const a = <option>node</option>;", "survives-translation"],
  ["app/number.tsx", 'export const a = <input type="number" />;', "number-input"],
  ["app/decimal.tsx", 'export const a = <input inputMode="decimal" />;', "number-input"],
  ["lib/ui/image.tsx", 'export const a = <img src="a" />;', "alt-text"],
  ["lib/ui/helper.ts", 'import "@/tests/helpers/a";', "imports"],
  ["scripts/commands/alias.ts", 'void import("@/tests/helpers/a");', "no-restricted-imports"],
  ["scripts/commands/relative.ts", 'import "../../tests/helpers/a";', "no-restricted-imports"],
  ["scripts/commands/exempt.test.ts", 'import "@/tests/helpers/a";'],
  ["lib/ui/long-if.ts", "if (a) b(\n);", "multiline-braces"],
  ["lib/ui/long-else.ts", "if (a) b(); else c(\n);", "multiline-braces"],
  ["scripts/long-loop.mjs", "for (const a of b)\nif (a)\nc();", "multiline-braces"],
  ["lib/ui/short-body.ts", "if (a)\nb();\nelse if (c) {\nd();\n}"],
  ["lib/ui/spread.ts", "f({ ...{ a, b }, c });", "no-literal-spread"],
  ["lib/ui/spread.tsx", "f(<p {...{ a, b }} />);", "no-literal-spread"],
  ["lib/ui/optional.tsx", "f({ ...(a && { a }) }, <p {...b} />);"],
  ["lib/ui/pair.ts", "export const [a, b] = [1, 2];", "no-packed-declaration"],
  ["lib/ui/swap.ts", "export let [a, b] = [...c, 1]; [a, b] = [b, a];"],
  ["labs/a/starter/packed.ts", "const [a, b] = [1, 2]; if (a) f({\n...{ b } });"],
  ["scripts/path.ts", 'await import(path.join(root, "lab.ts"));', "import-url"],
  ["scripts/variable.mjs", "await import(file);", "import-url"],
  ["scripts/template.ts", "await import(`${root}/lab.ts`);", "import-url"],
  ["scripts/url.ts", "await import(pathToFileURL(file).href); await import(`./${name}.mjs`);"],
  ["scripts/pathname.ts", 'read(new URL(".", import.meta.url).pathname);', "file-url"],
  ["scripts/scheme.ts", "load(`file://${file}`);", "file-url"],
  ["scripts/request.ts", "route(new URL(request.url).pathname);"],
  ["scripts/npm.ts", 'spawnSync("npm", ["ci"]);', "npm-needs-shell"],
  ["scripts/bin.ts", 'spawn("node_modules/.bin/tsx");', "npm-needs-shell"],
  ["scripts/shell.ts", 'spawnSync("npm", ["ci"], { shell: windows });'],
  ["lib/server/term.ts", 'child.kill("SIGTERM");', "no-stop-signal"],
  ["lib/server/kill.ts", 'child.kill("SIGKILL"); process.kill(pid, 0);'],
  ["scripts/advice.ts", 'say("Run: PORT=3001 npm start");', "no-posix-advice"],
  ["scripts/advice.mjs", "say(`${why} Run: CI=true npm test`);", "no-posix-advice"],
  ["scripts/copy.ts", "cpSync(from, to, { recursive: true });", "one-copy"],
  ["lib/db/read.ts", 'const fd = openSync(file, "r"); fsyncSync(fd);', "fsync-needs-write"],
  ["lib/db/write.ts", 'const fd = openSync(file, "r+"); fsyncSync(fd);'],
  ["lib/db/folder.ts", 'if (process.platform !== "win32") fsyncSync(openSync(folder, "r"));'],
];

test("each rule applies where it should, and only there", () => {
  const project = realpathSync(mkdtempSync(path.join(tmpdir(), "reconcile-lint-")));
  try {
    const lists = ["package.json", "docs/lab-reference.md"];
    for (const own of [".oxlintrc.json", "scripts/dev-tools/lint", ...lists])
      cpSync(path.join(root, own), path.join(project, own), { recursive: true });
    for (const [file, text] of cases) writeFileAtomic(path.join(project, file), text);
    const { stdout } = spawnSync(
      process.execPath,
      [path.join(root, "node_modules/oxlint/bin/oxlint"), "--format=json"],
      { cwd: project, encoding: "utf8" },
    );
    const { diagnostics } = JSON.parse(stdout) as {
      diagnostics: { filename: string; code: string }[];
    };
    const found = diagnostics.map(({ filename, code }) => `${filename} ${code.split(/[()]/)[1]}`);
    const expected = cases.flatMap(([file, , ...broken]) =>
      broken.map((rule) => `${file} ${rule}`),
    );
    expect(found.sort()).toEqual(expected.sort());
  } finally {
    rmSync(project, { recursive: true });
  }
});
