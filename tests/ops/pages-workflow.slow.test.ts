/** Runs the Pages workflow's export step as GitHub would, with a program that prints what it was given. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { parse } from "yaml";
import { root } from "@/scripts/launcher/root.mjs";

interface Step {
  readonly run?: string;
  readonly env?: Record<string, string>;
  readonly "working-directory"?: string;
}

interface Repository {
  /** The folder in which the runner has Reconcile: `course` in a fork, `reconcile` for another course. */
  readonly platform?: string;
  /** The values of the workflow's expressions. */
  readonly context?: Record<string, string>;
  readonly report?: string;
  /** Further files, which may replace the program. */
  readonly others?: Record<string, string>;
}

const workflow = parse(readFileSync(path.join(root, ".github/workflows/pages.yml"), "utf8")) as {
  jobs: { export: { steps: Step[] } };
};
const step = workflow.jobs.export.steps.find(({ run }) => run);

function runExport({ platform = "course", context = {}, report = "", others }: Repository): string {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-pages-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = {
    "course/content/course.yaml": report && `report: "${report}"\n`,
    [`${platform}/scripts/reconcile.mjs`]:
      "const { REFERENCES, REPORT_URL } = process.env; console.log(`${process.argv.slice(2).join(' ')} references=${REFERENCES} report=${REPORT_URL};`)",
    ...others,
  };
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), text);
  }
  // As on GitHub, a variable that is not set is empty, and one that the step does not list is absent.
  const listed = Object.entries(step?.env ?? {}).map(([name, value]): [string, string] => [
    name,
    value.replace(/\$\{\{ (.*?) \}\}/g, (_, expression: string) => context[expression] ?? ""),
  ]);
  return spawnSync("bash", ["-ec", step?.run ?? ""], {
    cwd: path.join(folder, step?.["working-directory"] ?? ""),
    encoding: "utf8",
    env: {
      NODE_ENV: "test",
      npm_config_offline: "true",
      npm_config_update_notifier: "false",
      PATH: process.env.PATH,
      GITHUB_SERVER_URL: "https://git.example",
      GITHUB_REPOSITORY: "ada/course",
      ...Object.fromEntries(listed),
    },
  }).stdout;
}

describe.skipIf(process.platform === "win32")("the Pages workflow", () => {
  it.each(["course", "reconcile"])("passes REFERENCES on, with Reconcile in %s/", (platform) => {
    const context = {
      "vars.REFERENCES": "never",
      "needs.settings.outputs.url": "https://a.example/",
    };
    expect(runExport({ platform, context })).toContain(
      "export out --url https://a.example/ references=never",
    );
  });

  it("names the variable that a course of one's own needs", () => {
    expect(runExport({ platform: "absent" })).toMatch(/^::error::.*RECONCILE_REPOSITORY/);
  });

  it("installs the packages of a course, without the author's own copy of Reconcile", () => {
    const dependencies = { chart: "file:chart", reconcile: "file:../reconcile-1.1.0.tgz" };
    const others = {
      "course/package.json": JSON.stringify({ dependencies }),
      "course/chart/package.json": '{ "name": "chart", "version": "1.0.0" }',
      "course/chart/index.js": 'console.log("The chart is installed")',
      "reconcile/scripts/reconcile.mjs": 'import "../../course/node_modules/chart/index.js"',
    };
    expect(runExport({ platform: "reconcile", others })).toContain("The chart is installed");
  });

  const issues = "https://git.example/ada/course/issues/new?title={title}&body={page}";
  it.each([
    ["false", "mailto:?subject={title}", "", ""],
    ["true", "mailto:?subject={title}", "", issues],
    ["true", "", "", issues],
    ["true", "mailto:ada@example.org", "", ""],
    ["true", "https://forum.example", "", ""],
    ["true", "", "https://help.example", "https://help.example"],
  ])(
    "with issues %s, report %j and the variable %j, sets REPORT_URL to %j",
    (hasIssues, report, variable, expected) => {
      const context = {
        "github.event.repository.has_issues": hasIssues,
        "vars.REPORT_URL": variable,
      };
      expect(runExport({ context, report })).toContain(`report=${expected};`);
    },
  );
});

it("runs no job of the tests when a fork only publishes its course", () => {
  const { jobs } = parse(readFileSync(path.join(root, ".github/workflows/ci.yml"), "utf8")) as {
    jobs: Record<string, { if?: string; needs?: string }>;
  };
  const { wanted, ...others } = jobs;

  expect(wanted?.if).toContain(
    "!(github.event.repository.fork || github.event.repository.private)",
  );
  for (const [name, job] of Object.entries(others)) expect(job.needs, name).toBe("wanted");
});
