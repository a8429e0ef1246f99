import { type ASTNode, Environment } from "@marcbachmann/cel-js";
import { RE2JS } from "re2js";
import { messageOf } from "@/lib/contract/message-of";
import { missionFunctions, missionVariables } from "@/lib/contract/mission";
import { secondsAllowed } from "@/lib/contract/mission-deadline";
import { placeholder } from "@/lib/contract/mission-variant";
import { longestMission, longestReplay } from "@/lib/contract/recording";
import type { MissionFile } from "../schema/mission";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { findDiagnosisProblems } from "./mission-diagnosis";

type Path = readonly PropertyKey[];

const missionNames = [
  ...new Set(missionFunctions.map((signature) => signature.replace(/\(.*/, "()"))),
  ...Object.keys(missionVariables),
];

let environment: Environment | undefined;

/** Creates a CEL environment for checking types, so its functions do nothing. */
function newEnvironment(): Environment {
  const created = new Environment({
    enableOptionalTypes: true,
    homogeneousAggregateLiterals: false,
  });
  for (const [name, type] of Object.entries(missionVariables)) created.registerVariable(name, type);
  for (const signature of missionFunctions) created.registerFunction(signature, () => undefined);
  return created;
}

function expressionProblem(source: string, traffic: readonly string[]): string | undefined {
  const { error, type } = (environment ??= newEnvironment()).check(
    source.replace(placeholder, "1"),
  );
  if (error) return `${error.summary}. Besides CEL's own, you can use: ${missionNames.join(", ")}`;
  if (type !== "bool" && type !== "dyn") return `must be true or false, but is of type ${type}`;
  for (const [, name = "", field] of source.matchAll(/\btraffic\.(\w+)(?:\.(\w+))?/g)) {
    if (!traffic.includes(name)) return `\`traffic\` has no entry "${name}"`;
    if (!["ok", "failed", "failures", "last"].includes(field ?? ""))
      return `unknown or missing traffic field. Use traffic.${name}.ok, .failed, .failures or .last`;
  }
  return patternProblem(environment.parse(source.replace(placeholder, "1")).ast);
}

/** Finds a `matches` whose pattern is not in the syntax that CEL specifies, which is Go's. */
function patternProblem(node: unknown): string | undefined {
  if (Array.isArray(node)) return node.map(patternProblem).find(Boolean);
  if (typeof node !== "object" || node === null || !("op" in node)) return undefined;

  const { op, args } = node as ASTNode;
  const [pattern] = op === "rcall" && args[0] === "matches" ? args[2] : [];
  try {
    if (pattern?.op === "value") RE2JS.compile(String(pattern.args));
  } catch (error) {
    return `${messageOf(error)}. \`matches\` takes RE2's syntax, which has no lookahead or backreference`;
  }
  return patternProblem(args);
}

/** Every string in the data, keys included, with its path. */
function stringsIn(data: unknown, path: Path): (readonly [Path, string])[] {
  if (typeof data === "string") return [[path, data]];
  if (typeof data !== "object" || data === null) return [];
  return Object.entries(data).flatMap(([key, value]) => {
    const below = [...path, Array.isArray(data) ? Number(key) : key];
    return [[below, key] as const, ...stringsIn(value, below)];
  });
}

/** The parameters that have a value whenever this cause is drawn. Without a cause, those that always have one. */
export function parametersOf({ parameters, causes }: MissionFile, cause?: string): string[] {
  const possible = causes.filter(({ id }) => cause === undefined || id === cause);
  const shared = Object.keys(possible[0]?.parameters ?? {}).filter((name) =>
    possible.every((one) => name in one.parameters),
  );
  return [...Object.keys(parameters), ...shared];
}

export function unknownParameters(text: string, known: readonly string[]): string[] {
  return [...text.matchAll(placeholder)]
    .filter(([, name = ""]) => !known.includes(name))
    .map(
      ([written]) =>
        `${written} is not a parameter here${known.length > 0 ? `. Available parameters: ${known.join(", ")}` : ""}`,
    );
}

/** Finds uses of parameters that have no value yet. They are drawn in order, the mission's before its causes'. */
function laterParameters(mission: MissionFile): (readonly [Path, string])[] {
  return [mission, ...mission.causes].flatMap(({ parameters }, i) => {
    const cause = mission.causes[i - 1];
    const known = parametersOf(mission, cause?.id);
    const drawn = cause ? Object.keys(mission.parameters) : [];
    return Object.entries(parameters).flatMap(([name, value]) => {
      const path = [...(cause ? ["causes", i - 1] : []), "parameters", name];
      const undrawn = [...JSON.stringify(value).matchAll(placeholder)].filter(
        ([, used = ""]) => known.includes(used) && !drawn.includes(used),
      );
      drawn.push(name);
      return undrawn.map(([written]) => [path, written] as const);
    });
  });
}

/**
 * Matches the dotted path of each field that holds a duration. Names below `files` and `parameters`
 * don't count.
 */
const durationPath =
  /^(settle|patience|prevention\.watch)$|^(?!.*\b(files|parameters)\.).*\.(at|every|for|grace|within)$/;

/** Checks a duration such as `((delay))s` with each value that the parameter can have. */
function durationProblem(text: string, mission: MissionFile): string | undefined {
  const [, name = "", unit] = /^\(\((\w+)\)\)(\w+)$/.exec(text) ?? [];
  const invalidValue = [mission, ...mission.causes]
    .flatMap(({ parameters }) => (Object.hasOwn(parameters, name) ? [parameters[name]].flat() : []))
    .map((value) => String(typeof value === "object" ? value.from : value))
    .find((value) => !/^\d[\dhm]*$/.test(value.replace(placeholder, "1")));
  return invalidValue === undefined
    ? undefined
    : `"${invalidValue}${unit}" is not a duration. Give ((${name})) only whole numbers`;
}

function preventionProblems(mission: MissionFile): (readonly [Path, string])[] {
  const { kind, prevention, causes } = mission;
  if (!prevention) {
    return causes.flatMap((cause, i) =>
      cause.prevention
        ? [[["causes", i, "prevention"], "the mission needs a `prevention` too"] as const]
        : [],
    );
  }
  const problem = (message: string) => [[["prevention"], message] as const];
  if (kind === "try-it") return problem("a try-it cannot have a `prevention`");
  type Part = MissionFile | MissionFile["causes"][number];
  const isOnEverySeed = (test: (part: Part) => boolean) =>
    test(mission) || (causes.length > 0 && causes.every(test));
  if (!isOnEverySeed(({ trigger, events }) => trigger !== undefined || events.length > 0))
    return problem("a `prevention` needs a `trigger` or `events`, in the mission or in each cause");
  if (!isOnEverySeed((part) => Boolean(part.prevention?.manifests ?? part.prevention?.run.length)))
    return problem("a `prevention` needs `manifests` or `run`, in the mission or in each cause");
  return [];
}

/** Why a student who takes the stated minutes, without pausing the clock, could run out of time. */
function paceProblem({ minutes, rules }: MissionFile): string | undefined {
  const seconds = secondsAllowed(rules) ?? Infinity;
  if (minutes * 60 > seconds)
    return `a student who takes ${minutes} minutes breaks the rule that allows ${seconds} seconds. Lower \`minutes\`, or allow more time`;
  if (minutes > longestMission)
    return `a student who takes ${minutes} minutes has too little to spare, because an attempt can last only ${longestReplay}. Shorten the mission to ${longestMission} minutes, or split it`;
  return undefined;
}

/** Checks that the fields of a mission.yaml fit together, which its schema can't express. */
export function checkMission(
  mission: MissionFile,
  file: string,
  lineOf: (path: Path) => number,
): ContentIssue[] {
  const issues: ContentIssue[] = [];
  const refuse = (path: Path, message: string) =>
    void issues.push(errorAt("field-invalid", file, lineOf(path), message));
  const { kind, causes, title, summary, ...rest } = mission;

  if (kind === "mission") {
    if (!summary) refuse([], "a mission needs a `summary`");
    if (mission.goals.length === 0) refuse(["goals"], "a mission needs at least one goal");
    if (mission.solution.length === 0 && causes.length === 0)
      refuse(["solution"], "a mission needs a `solution`");
    const tooSlow = paceProblem(mission);
    if (tooSlow) issues.push(warningAt("field-invalid", file, lineOf(["minutes"]), tooSlow));
  } else {
    if (mission.examOnly)
      refuse(["examOnly"], "a try-it is part of a lesson, so it cannot be `examOnly`");
    if (mission.solution.length > 0) {
      refuse(
        ["solution"],
        "a try-it cannot have a `solution`. Put its commands in the lesson, inside <Cluster>",
      );
    }
    if (causes.length > 0 || Object.keys(mission.parameters).length > 0) {
      refuse(
        [causes.length > 0 ? "causes" : "parameters"],
        "a try-it is the same for everybody, so it cannot have causes or parameters",
      );
    }
  }

  if (mission.review && kind === "try-it") refuse(["review"], "a try-it cannot have a `review`");
  for (const name of mission.review?.expectedFailures ?? []) {
    if (!(name in mission.traffic))
      refuse(["review", "expectedFailures"], `there is no traffic "${name}"`);
  }
  for (const [i, allowance] of (mission.review?.allow ?? []).entries()) {
    for (const unknown of allowance.causes?.filter((id) => !causes.some((one) => one.id === id)) ??
      [])
      refuse(["review", "allow", i, "causes"], `there is no cause "${unknown}"`);
  }
  for (const [path, message] of preventionProblems(mission)) refuse(path, message);
  for (const [path, message] of findDiagnosisProblems(mission)) refuse(path, message);

  const bugs = [mission, ...causes].filter(({ bug }) => bug !== undefined);
  if (bugs.length > 0 && kind === "try-it")
    refuse(["bug"], "a try-it cannot have a `bug`, because it has no code editor");
  if (bugs.length > 1 && (mission.bug !== undefined || mission.causesAtOnce > 1))
    refuse(["causes"], "a seed may have only one bug");
  if (mission.causesAtOnce > Math.max(1, causes.length))
    refuse(["causesAtOnce"], `there are only ${causes.length} causes`);

  for (const [i, { id }] of causes.entries()) {
    if (causes.findIndex((other) => other.id === id) < i) {
      issues.push(
        errorAt("id-duplicate", file, lineOf(["causes", i]), `duplicate cause id "${id}"`),
      );
    }
  }

  for (const [path, text] of stringsIn({ title, summary }, [])) {
    if (text.search(placeholder) >= 0)
      refuse(path, "lists show this text before a seed is chosen, so it can't have parameters");
  }
  for (const [path, written] of laterParameters(mission))
    refuse(path, `${written} has no value yet. A parameter can use only those above it`);

  const scopes = [
    { strings: stringsIn(rest, []), known: parametersOf(mission) },
    ...causes.map((cause, i) => ({
      strings: stringsIn(cause, ["causes", i]),
      known: parametersOf(mission, cause.id),
    })),
  ];
  for (const { strings, known } of scopes) {
    for (const [path, text] of strings) {
      for (const message of unknownParameters(text, known))
        issues.push(errorAt("reference-unknown", file, lineOf(path), message));
      // These fields hold CEL. `stringsIn` also lists each key, which equals the last part of its path.
      const isExpression =
        /(^(goals|rules|review\.checks)\.\d+\.check|events\.\d+\.when|^prevention\.outage)$/.test(
          path.join("."),
        ) && text !== path.at(-1);
      const problem = isExpression
        ? expressionProblem(text, Object.keys(mission.traffic))
        : durationPath.test(path.join(".")) && durationProblem(text, mission);
      if (problem) refuse(path, `${String(path.at(-1))}: ${problem}`);
    }
  }

  return issues;
}
