/** The students' commands: `reconcile login | logout | get | test | submit | status | new controller`. Exit code: 0 done or passed, 1 failed, 2 anything else. */
import path from "node:path";
import { parseArgs } from "node:util";
import { defaultProjectFolder, isProject, newProject } from "../controller/new-project";
import { readLang, readSeed, defaultSeed } from "../grading/arguments";
import { terminalLocale } from "../grading/messages";
import { get, login, status, submit } from "./commands";
import { defaultInspectPort } from "./launch-configuration";
import { defaultPortfolioFolder, getAll } from "./portfolio";
import { test } from "./test-command";
import { forgetLogin } from "./site";
import { Terminal } from "./terminal";
import { message, Refusal } from "./messages";

const options = {
  all: { type: "boolean" },
  help: { type: "boolean", short: "h" },
  inspect: { type: "boolean" },
  "inspect-port": { type: "string" },
  json: { type: "boolean" },
  lang: { type: "string" },
  only: { type: "string" },
  seed: { type: "string" },
  watch: { type: "boolean", short: "w" },
} as const;

const { values, positionals } = parseArgs({ options, allowPositionals: true, strict: false });
const [command, first, second] = positionals;
const folder = (name = ".") => path.resolve(process.env.INIT_CWD ?? ".", name);
let terminal = new Terminal(terminalLocale(process.env), false);

function inspectPort(): number | undefined {
  const port = values["inspect-port"];
  if (port === undefined) return values.inspect ? defaultInspectPort : undefined;
  if (!/^\d+$/.test(String(port)) || Number(port) > 65_535) throw new Refusal(message("badPort"));
  return Number(port);
}

try {
  terminal = new Terminal(readLang(values.lang) ?? terminal.lang, values.json === true);
  if (Object.keys(values).some((name) => !(name in options))) throw new Refusal(message("usage"));
  const onlyForTest = ["only", "inspect", "inspect-port"].some((name) => name in values);
  if (onlyForTest && command !== "test") throw new Refusal(message("usage"));
  if (values.all && (command !== "get" || second)) throw new Refusal(message("usage"));
  if (values.help) terminal.say(message("usage"));
  else if (command === "login" && first) await login(terminal, first);
  else if (values.all) await getAll(terminal, folder(first ?? defaultPortfolioFolder));
  else if (command === "get" && first) await get(terminal, first, folder(second ?? first));
  else if (command === "new" && first === "controller" && positionals.length <= 3)
    await newProject(terminal, folder(second ?? defaultProjectFolder));
  else if (command === "test" && isProject(folder(first))) {
    // It loads the simulated API server, which the other commands do not need.
    const { testProject } = await import("../controller/test-project");
    await testProject(terminal, folder(first), values);
  } else if (command === "test")
    await test(terminal, folder(first), {
      seed: readSeed(values.seed) ?? defaultSeed,
      watch: values.watch === true,
      only: values.only === true ? "" : values.only || undefined,
      inspectPort: inspectPort(),
    });
  else if (command === "submit") await submit(terminal, folder(first));
  else if (command === "status") await status(terminal);
  else if (command === "logout") {
    forgetLogin();
    terminal.say(message("signedOut"));
  } else throw new Refusal(message("usage"));
} catch (error) {
  terminal.problem(error);
}
