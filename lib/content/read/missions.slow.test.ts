import { describe, expect, it } from "vitest";
import { answerFor, variantOf } from "@/lib/contract/mission-variant";
import { commandsIn, isUnfinished } from "@/lib/contract/command-splitter/commands";
import { neededBy } from "@/scripts/commands/export/public-files";
import { missionFiles, tryItElement, tryItFiles } from "@/scripts/commands/new/mission-files";
import { formatIssue } from "../issues/issue";
import { memoryFiles } from "../files/files";
import { findMissions, readMissions } from "./missions";

const lesson = "content/basics/loop";
const folder = `${lesson}/missions/outage`;
const text = { en: "", zh: "" };
const manifest = {
  tracks: [],
  modules: [
    {
      id: "basics",
      title: text,
      summary: text,
      lessons: [{ id: "loop", path: "basics/loop", labs: [], assumes: [], planned: null }],
    },
  ],
};
const none = new Set<string>();
const known = {
  lessons: new Set(["loop"]),
  labs: none,
  missions: none,
  terms: none,
  figures: none,
};

async function read(mission: Record<string, string>, lessons: Record<string, string> = {}) {
  const inFolder = Object.entries(mission).map(([name, text]) => [`${folder}/${name}`, text]);
  const files = memoryFiles({ ...Object.fromEntries(inFolder), ...lessons });
  const [loaded] = await readMissions(
    files,
    await findMissions(files, manifest),
    known,
    () => true,
  );
  const errors = loaded!.issues.filter(({ level }) => level === "error").map(formatIssue);
  return { parts: loaded!.ok ? loaded!.value : undefined, errors };
}

describe("a mission", () => {
  const good = missionFiles("outage", "loop");

  it("keeps its version when it is marked for exams only", async () => {
    const marked = { ...good, "mission.yaml": `examOnly: true\n${good["mission.yaml"]}` };
    const open = (await read(good)).parts!.mission;
    const kept = (await read(marked)).parts!.mission;
    expect(kept).toEqual({ ...open, examOnly: true });
  });

  it("keeps the debrief's code out of the story's script, and an exam's out of the export", async () => {
    const code = 'export const A = ({ say }) => say;\nexport const cause = "a typo";';
    const text = `${code}\n\n<A say="Help" />\n\n${good["en.mdx"]}\n\n<A say={cause} />`;
    const files = memoryFiles({
      [`${folder}/mission.yaml`]: `examOnly: true\n${good["mission.yaml"]}`,
      [`${folder}/en.mdx`]: text,
    });
    const [loaded] = await readMissions(
      files,
      await findMissions(files, manifest),
      known,
      () => true,
    );
    const [story, debrief] = loaded!.bundled!;
    expect(String(story!.content)).not.toContain("a typo");
    expect(String(debrief!.content)).toContain("a typo");
    expect(neededBy([])(story!.address.slice(1))).toBe(false);
  });

  it.each([
    ["edition: 2, needs: { deployment/web: { cpu: 1 } }", "no effect without `edition: 3`"],
    ["edition: 3, needs: { web: { cpu: 1 } }", "must name a workload"],
    ["edition: 3, needs: { deployment/web: { cpu: lots } }", "must be a quantity"],
  ])("refuses a review with %s", async (fields, message) => {
    const yaml = good["mission.yaml"]!.replace("edition: 3", fields);
    expect((await read({ ...good, "mission.yaml": yaml })).errors).toEqual([
      expect.stringContaining(message),
    ]);
  });

  it("reads the same from .md as from .mdx", async () => {
    const renamed = Object.entries(good).map(([name, text]) => [name.replace(".mdx", ".md"), text]);
    const markdown = JSON.stringify(await read(Object.fromEntries(renamed)));
    // Only MDX gets curly quotes.
    expect(markdown.replaceAll("’", "'")).toBe(
      JSON.stringify(await read(good)).replaceAll("’", "'"),
    );
  });

  it("has typeset formulas in its text", async () => {
    const { parts } = await read({ ...good, "en.mdx": `It needs $n$ pods.\n\n${good["en.mdx"]}` });
    expect(JSON.stringify(parts?.mission)).toContain("<mi>n</mi>");
  });

  it("keeps its hints, solution and debrief out of the public part", async () => {
    const { mission, hints, answer } = (await read(good)).parts!;
    for (const [secret, part] of [
      ["Compare the Service", hints],
      ["kubectl describe service", answer],
      ["no pod has that label", answer],
      ["rollout restart", answer],
    ] as const) {
      expect(JSON.stringify(part)).toContain(secret);
      expect(JSON.stringify(mission)).not.toContain(secret);
    }
  });

  it("gets its cause and its parameters from the seed", async () => {
    const { mission, answer } = (await read(good)).parts!;
    const variants = Array.from({ length: 20 }, (_, seed) => variantOf(mission, seed));
    expect(variants[7]).toEqual(variantOf(mission, 7));
    expect(new Set(variants.map(({ causes }) => causes.join()))).toEqual(
      new Set(["selector", "port"]),
    );
    for (const variant of variants) {
      const { debrief, solution } = answerFor(answer, variant);
      expect(JSON.stringify([variant, debrief, solution])).not.toContain("((");
      expect(solution.at(-1)).toContain(`service ${variant.values.app} `);
      expect(JSON.stringify(debrief.en).includes("to port 80")).toBe(variant.causes[0] === "port");
    }
  });

  it.each([
    ["mission.yaml", "settle: 6s", "settle: soon", "must be a duration"],
    ["mission.yaml", "difficulty: easy", "level: easy", 'has no field "level"'],
    ["mission.yaml", "url: ((app))", "url: ((ap))", "((ap)) is not a parameter"],
    ["mission.yaml", "url: ((app))", "url: ((app)):((port))", "((port)) is not a parameter"],
    ["mission.yaml", "traffic.visitors.ok >= 5", "size(pod('a')) > 1", "pod(string)"],
    ["mission.yaml", "traffic.visitors.ok >= 5", "deployment.ready", "can use: get(), found(),"],
    ["mission.yaml", "traffic.visitors.ok", "traffic.guests.ok", 'no entry "guests"'],
    ["mission.yaml", "traffic.visitors.ok >= 5", "elapsed", "must be true or false"],
    ["mission.yaml", "traffic.visitors.ok >= 5", "true && output.matches('a(?=b)')", "RE2"],
    ["en.mdx", "`app=((app))-v2`", "((port))", "((port)) is not a parameter"],
    ["en.mdx", "(lesson:loop)", "(lesson:lop)", 'there is no lesson "lop"'],
    ["en.mdx", "{#cause-port}", "{#cause-prot}", 'unknown section id "cause-prot". Use one of'],
    ["en.mdx", "Compare the", "> Compare the", "no built-in components, tables"],
  ])("names the line when %s has %s changed to %s", async (name, right, wrong, message) => {
    const line = good[name]!.split("\n").findIndex((one) => one.includes(right)) + 1;
    const { parts, errors } = await read({ ...good, [name]: good[name]!.replace(right, wrong) });
    expect(parts).toBeUndefined();
    expect(errors.find((one) => one.includes(message))).toContain(`${folder}/${name}:${line} `);
  });
});

describe("a mission's prevention", () => {
  const good = missionFiles("outage", "loop");
  const fields =
    "trigger: [echo boom]\nprevention: { run: [echo guard ((app))], outage: elapsed > 9 }\n";
  const section = "\n## Prevention {#prevention}\n\nUse a guard.\n";
  const withPrevention = (yaml: string, mdx = section) =>
    read({
      "mission.yaml": good["mission.yaml"]!.replace(
        "  - id: port\n",
        "$&    prevention: { run: [echo port guard] }\n",
      ).concat(yaml),
      "en.mdx": good["en.mdx"] + mdx,
      "zh.mdx": good["zh.mdx"] + mdx,
    });

  it("is only in the answer, with the measures of the seed's cause", async () => {
    const { mission, hints, answer } = (await withPrevention(fields)).parts!;
    expect(JSON.stringify([mission, hints])).not.toContain("guard");
    for (let seed = 0; seed < 8; seed++) {
      const variant = variantOf(mission, seed);
      expect(answerFor(answer, variant).prevention?.run).toEqual([
        `echo guard ${variant.values.app}`,
        ...(variant.causes[0] === "port" ? ["echo port guard"] : []),
      ]);
    }
  });

  it.each([
    [fields, "", "needs the section ## … {#prevention}"],
    [fields.replace(/^trigger.*/, ""), section, "needs a `trigger` or `events`"],
    [fields.replace("run: [echo guard ((app))],", ""), section, "needs `manifests` or `run`"],
    [fields.replace(" > 9", ""), section, "outage: must be true or false"],
    ["", "", "the mission needs a `prevention` too"],
  ])("is refused if it is incomplete (%#)", async (yaml, mdx, message) => {
    expect((await withPrevention(yaml, mdx)).errors.join("\n")).toContain(message);
  });
});

describe("a mission's parameter", () => {
  const good = missionFiles("outage", "loop");
  const withParameter = (lines: string, change = (yaml: string) => yaml) =>
    read({
      ...good,
      "mission.yaml": change(good["mission.yaml"]!)
        .replace(/^parameters:\n/m, `$&  ${lines}\n`)
        .replace(/^setup:\n/m, "$&  - echo ((value))\n"),
      "en.mdx": `The value is ((value)).\n\n${good["en.mdx"]}`,
    });

  it.each(
    "1.0 1.10 0644 0o644 0x1F 1e3 12345e7 +1 -0 .5 .inf .nan 12345678901234567890 true False null ~".split(
      " ",
    ),
  )("%s is filled in as it is written", async (written) => {
    for (const form of [written, `[${written}]`]) {
      const variant = variantOf((await withParameter(`value: ${form}`)).parts!.mission, 1);
      expect(variant.stages[0]?.setup[0]).toBe(`echo ${written}`);
      expect(variant.story.en[0]).toEqual({ tag: "p", children: [`The value is ${written}.`] });
    }
  });

  it("is kept as written in a cause too, and so is a file's name", async () => {
    const cause = '  - id: port\n    files: { 1.10: "a", 007: "b" }\n';
    const { parts } = await withParameter("value: 1", (yaml) =>
      yaml.replace("  - id: port\n", cause).replace(/^ {4}parameters:\n/m, "$&      tag: 2.0\n"),
    );
    const { parameters, files } = parts!.mission.causes.find(({ id }) => id === "port")!;
    expect([parameters.tag, files]).toEqual(["2.0", { "1.10": "a", "007": "b" }]);
  });

  it("stays a number if that loses nothing, so the mission's version does not change", async () => {
    const { parts } = await withParameter("value: [80, 1.5]");
    expect(parts?.mission.parameters.value).toEqual([80, 1.5]);
  });

  it("may be a range with leading zeros", async () => {
    const { parts } = await withParameter("value: { from: 01, to: 12 }");
    expect(parts?.mission.parameters.value).toEqual({ from: 1, to: 12 });
  });

  it.each([
    ["value:", "6s", "must be a value"],
    ["value: ((app))-db", "6s", "((app)) has no value yet"],
    ["value: [2, 1.5]", "((value))s", '"1.5s" is not a duration'],
  ])("is refused as %s, with settle: %s", async (lines, settle, message) => {
    const { errors } = await withParameter(lines, (yaml) =>
      yaml.replace("settle: 6s", `settle: ${settle}`),
    );
    expect(errors).toEqual([expect.stringContaining(message)]);
  });
});

describe("a try-it", () => {
  const element = tryItElement("outage");
  const inLessons = (zh: string) => ({
    [`${lesson}/en.mdx`]: `---\n---\n${element}`,
    [`${lesson}/zh.mdx`]: `---\n---\n${zh}`,
  });

  it("takes its solution from the lesson", async () => {
    const { parts } = await read(
      tryItFiles("outage"),
      inLessons(element.replace("=3", "=3 # 扩容")),
    );
    expect(parts?.answer.solution).toEqual(["kubectl scale deployment web --replicas=3"]);
  });

  it.each([
    [element.replace("=3", "=4"), "differ from those in the other language"],
    ["正文", 'zh.mdx needs <Cluster mission="outage">'],
  ])("needs the same commands in both languages", async (zh, message) => {
    expect((await read(tryItFiles("outage"), inLessons(zh))).errors.join()).toContain(message);
  });

  it("has commands that may span lines", () => {
    const block = "# don't run this\nkubectl get \\\n  pods # it's short\n\necho 'a\nb' > f";
    expect(commandsIn(block)).toEqual(["kubectl get pods # it's short", "echo 'a\nb' > f"]);
    expect(["echo 'a", 'echo "a\\"', "get \\"].filter((one) => !isUnfinished(one))).toEqual([]);
    expect(commandsIn("a &&\n  b |\nc")).toEqual(["a && b | c"]);
    for (const whole of [
      "a && # why\n  b",
      "cat <<E |\n\nE\nb",
      "cat <<E\nit's\nE",
      "echo 'a \\\n  b'",
      "for a in b\ndo c )\nd\ndone",
    ])
      expect(commandsIn(`first\n${whole}`)).toEqual(["first", whole]);
    expect([block, 'echo "it\'s"', "echo it\\'s"].filter(isUnfinished)).toEqual([]);
  });
});
