import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { environmentSchema } from "@/lib/config/environment";
import { serverSettings } from "./setting-names";
import { describe as describeProblem, readSettings } from "./settings";

let folder: string;
beforeEach(() => void (folder = mkdtempSync(path.join(tmpdir(), "reconcile settings "))));
afterEach(() => rmSync(folder, { recursive: true }));

function read(content: string | Buffer, environment: Record<string, string> = {}) {
  writeFileSync(path.join(folder, ".env"), content);
  const { values, problems } = readSettings(folder, environment);
  const printed = (fatal: boolean) =>
    problems
      .filter((problem) => Boolean(problem.fatal) === fatal)
      .map((problem) => describeProblem(problem).replace(folder + path.sep, ""));
  return { values, warnings: printed(false), refusals: printed(true) };
}

const utf16 = (text: string) => Buffer.from(text, "utf16le");
const closed = { REGISTRATION: "closed" };
const one = (text: string): unknown[] => [expect.stringContaining(text)];

it("scripts/shared/settings/setting-names.ts lists every setting of the server", () => {
  expect(serverSettings.toSorted()).toEqual(Object.keys(environmentSchema.shape).sort());
});

it.each<[string | Buffer, Record<string, string>]>([
  ["# ours\n\n  export REGISTRATION = closed  # until May\n", closed],
  ["\ufeffREGISTRATION='closed'\r\nPORT=\r\n", { ...closed, PORT: "" }],
  ["REGISTRATION=closed\nREGISTRATION=closed", closed],
  ['BACKUP_SCHEDULE="0 3 * * *" # nightly', { BACKUP_SCHEDULE: "0 3 * * *" }],
  ["MAIL_FROM=Ada's course <a@example.org>", { MAIL_FROM: "Ada's course <a@example.org>" }],
  ["GITHUB_SECRET='a#b$c\\n\"=='", { GITHUB_SECRET: 'a#b$c\\n"==' }],
  ["DATA_DIR=C:\\new\\data", { DATA_DIR: "C:\\new\\data" }],
  ["OIDC_NAME=统一认证\nhttps_proxy=http://p", { OIDC_NAME: "统一认证", https_proxy: "http://p" }],
])("reads %j without a word", (content, values) => {
  expect(read(content)).toEqual({ values, warnings: [], refusals: [] });
});

it.each<[string, string]>([
  ["; our settings", "Start a comment with #"],
  ["// REGISTRATION=open", "Start a comment with #"],
  ["Settings for the host", "not NAME=value"],
  ["[site]", "not NAME=value"],
  ["BACKUP_KEEP: 14", "Write BACKUP_KEEP=value"],
  ["BACKUP_SCHEDUEL=daily", "Did you mean BACKUP_SCHEDULE?"],
  ["SMTP_HOST=mail", "Did you mean SMTP_URL?"],
  ["registration=closed", "Did you mean REGISTRATION?"],
  ["DOCKER_REGISTRY=a\nCOLOR=red", "COLOR is not a setting"],
  ['OIDC_NAME="Campus', 'no closing "'],
  ["OIDC_NAME=C# school", "cut off at a #"],
  ['MAIL_FROM="Ada" <a@example.org>', "rest of the line is ignored"],
  ["GITHUB_SECRET=“abc”", "curly quotes"],
  ["GITHUB_SECRET=a$b", "Docker Compose reads GITHUB_SECRET differently"],
  ["DATA_DIR=~/data", "not expanded"],
  ["REGISTRATION=open", "set again on line 2"],
])("warns about %j, and reads the lines below it", (above, warning) => {
  const { values, warnings, refusals } = read(`${above}\nREGISTRATION=closed\nLOG_LEVEL="warn"`);
  expect(values).toMatchObject({ ...closed, LOG_LEVEL: "warn" });
  expect(refusals).toEqual([]);
  expect(warnings).toEqual(one(warning));
  expect(warnings).toEqual(one(`.env, line ${above.split("\n").length}: `));
});

it.each<string | Buffer>([
  "REGISTRATION=closed#until May",
  'REGISTRATION="closed";',
  "REGISTRATION=`closed`",
  "# ours\rREGISTRATION=closed\r",
])("still reads %j as earlier releases did, with a warning", (content) => {
  expect(read(content)).toEqual({ values: closed, warnings: [expect.any(String)], refusals: [] });
});

it.each<[string | Buffer, string]>([
  ["REGISTRATION: closed", "Write REGISTRATION=value"],
  ["REGISTRATION＝closed", "Write REGISTRATION=value"],
  ["ＲＥＧＩＳＴＲＡＴＩＯＮ=closed", "Write REGISTRATION=value"],
  ["REGISTRATION closed", "Write REGISTRATION=value"],
  ["\u200bREGISTRATION=closed", "Write REGISTRATION=value"],
  ["set REGISTRATION=closed", "Write REGISTRATION=value"],
  ['$env:REGISTRATION = "closed"', "Write REGISTRATION=value"],
  ['"REGISTRATION=closed"', "Write REGISTRATION=value"],
  ["- trust proxy: 1", "Write TRUST_PROXY=value"],
  ["registration=closed", "Did you mean REGISTRATION?"],
  ["REGISTARTION=closed\nREGISTRATION=open", "Did you mean REGISTRATION?"],
  ["DISABLE_SIGNUP=true", "Did you mean REGISTRATION?"],
  ["REGISTRATION_DOMAIN=example.edu", "Did you mean REGISTRATION_DOMAINS?"],
  ["DATABASE_URI=postgres://db/site", "Did you mean DATABASE_URL?"],
  ["HSOT=127.0.0.1", "Did you mean HOST?"],
  ["REGISTARTOIN=closed", "Did you mean REGISTRATION?"],
  ["host=127.0.0.1", "Did you mean HOST?"],
  ["REGISTRATION=closed\nREGISTRATION=", "set again on line 2"],
  ["OIDC_NAME=CampusREGISTRATION=closed", "REGISTRATION is not set"],
  ['OIDC_NAME="Campus" REGISTRATION=closed', "REGISTRATION is not set"],
  ['REGISTRATION_DOMAINS="a.edu","b.edu"', "rest of the line is ignored"],
  ["GITHUB_SECRET=hunter2#x", "single quotes"],
  ["GITHUB_SECRET='hunter2", "no closing '"],
  ["SMTP_URL=smtp://ada:25#hunter2@mail", "percent-encode"],
  ["METRICS_TOKEN=$(openssl rand -hex 32)", "not expanded"],
  ['DATA_DIR="C:\\new"', "line break"],
  [Buffer.from("GITHUB_SECRET=hunter2\xe9", "latin1"), "line 1: This line is not UTF-8"],
  ["GITHUB_SECRET=hunter2\ufffd", "Type the value again"],
  [Buffer.from("PORT=1\n# caf\xe9", "latin1"), "line 2: This line is not UTF-8"],
  [utf16("\ufeffREGISTRATION=closed\r\n"), "UTF-16"],
  [Buffer.concat([Buffer.from("PORT=1\n"), utf16("REGISTRATION=closed")]), "PowerShell"],
  [Buffer.concat([utf16("\ufeffPORT=1\n"), Buffer.from("HOST=::1")]), "PowerShell"],
])("refuses %j", (content, advice) => {
  const { refusals } = read(content);
  expect(refusals).toEqual(one(advice));
  expect(refusals.join()).not.toContain("hunter2");
});

it("reads a quoted value on several lines", () => {
  expect(read('REGISTRATION_DOMAINS="a.edu,\n  b.edu"\nTZ=UTC')).toMatchObject({
    values: { REGISTRATION_DOMAINS: "a.edu,\nb.edu", TZ: "UTC" },
    refusals: [],
  });
});

it("does not print the second line of a key that was wrapped", () => {
  expect(read("GRADE_SECRET=abc\nhunter2Xy==\n").warnings).toEqual([
    expect.not.stringContaining("hunter2"),
  ]);
});

describe("outside the file", () => {
  it("says when the environment overrides a security setting, with an empty value too", () => {
    expect(read("REGISTRATION=closed\nPORT=1", { REGISTRATION: "", PORT: "2" }).warnings).toEqual(
      one("sets REGISTRATION to an empty value"),
    );
  });

  it("finds near misses in a container's environment, and leaves other programs' variables alone", () => {
    const others = { HOSTNAME: "a", HOME: "/", POST: "1", GITHUB_JOB: "a", WEB_PORT: "tcp://a" };
    expect(read("", { ...others, registration: "closed", BACKUP_KEEPS: "3" })).toMatchObject({
      refusals: one("The environment: registration is not a setting"),
      warnings: one("Did you mean BACKUP_KEEP?"),
    });
  });

  it("refuses when sign-up is closed in the file that Notepad saved as .env.txt", () => {
    writeFileSync(path.join(folder, ".env.txt"), "REGISTRATION=closed\r\n");
    expect(read("").refusals).toEqual(one(".env.txt: Settings are read only from .env"));
    expect(read("REGISTRATION=closed").refusals).toEqual([]);
  });

  it("refuses when it cannot tell what .env.txt sets", () => {
    writeFileSync(path.join(folder, ".env.txt"), utf16("\ufeffREGISTRATION=closed\r\n"));
    expect(read("").refusals).toEqual(one(".env.txt, line 1: This line is not UTF-8"));
  });

  it("names a .env that can't be read", () => {
    mkdirSync(path.join(folder, ".env"));
    expect(readSettings(folder, {}).problems).toMatchObject([{ fatal: true }]);
  });
});

describe("a value that still has its quotes", () => {
  it.each(serverSettings)("is reported for %s, without the value", (name) => {
    const { warnings, refusals } = read("", { [name]: '"hunter2"' });
    expect(warnings).toEqual(
      one(`The environment: The quotes around ${name} are part of its value`),
    );
    expect(warnings[0]).not.toContain("hunter2");
    expect(refusals).toEqual([]);
  });

  it.each([
    ["DATA_DIR", "move its files"],
    ["BACKUP_DIR", "move its files"],
    ["GRADE_SECRET", "keep the quotes"],
    ["NEXTAUTH_SECRET", "signs everybody out"],
  ])("says what a running site would lose without those of %s", (name, advice) => {
    expect(read("", { [name]: "'x' " }).warnings).toEqual(one(advice));
  });

  it.each([
    ["NO_PROXY", '"localhost,example.edu"'],
    ["https_proxy", "'http://proxy:3128'"],
    ["TZ", '"Asia/Shanghai"'],
    ["BACKUP_DIR", '"/backups" # the second disk'],
  ])("is reported for %s=%s", (name, value) => {
    expect(read("", { [name]: value }).warnings).toEqual(one(`The quotes around ${name}`));
  });

  it("is not confused with other quotes", () => {
    const environment = { MAIL_FROM: '"Lovelace, Ada" <a@example.org>', PS1: '"$"' };
    expect(read('OIDC_NAME="Campus"', environment).warnings).toEqual([]);
  });
});
