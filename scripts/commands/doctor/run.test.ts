import { expect, it } from "vitest";
import { stringify } from "yaml";
import {
  crashing,
  event,
  exited,
  image,
  messages,
  podWith,
  pullBackOff,
  running,
  Snapshot,
} from "@/labs/pod-doctor/samples";
import { parse } from "@/tests/helpers/command-line";
import { runDoctor } from "./run";

const cluster = new Snapshot().add("web-1", podWith([pullBackOff()]), [
  event("Failed", messages.noTag),
]);
const pod = { kind: "Pod", ...cluster.pods[0] };
const failure = { kind: "Event", ...cluster.events[0], eventTime: null };
const list = (...items: object[]) => JSON.stringify({ kind: "List", items }, null, 4);
const both = list(pod, failure);

function doctor(contents: (string | Buffer)[], ...flags: string[]) {
  const files = new Map(contents.map((content, i) => [`file${i}`, Buffer.from(content)]));
  const { args = [], options = {} } = parse(["doctor", ...files.keys(), ...flags]);
  return runDoctor(
    args,
    options,
    options.lang === "zh" ? "zh" : "en",
    async (file) => files.get(file) ?? Promise.reject(new Error("ENOENT")),
  );
}

it.each<[string, (string | Buffer)[]]>([
  ["two lists, events first", [list(failure), list(pod)]],
  ["single objects", [JSON.stringify(pod), stringify(failure)]],
  ["YAML documents", [`${stringify(pod)}---\n${stringify(failure)}---\n`]],
  ["appended JSON", [`${list(pod)}\n${both}\n`]],
  ["UTF-8 with a byte order mark", [`\uFEFF${both}`]],
  ["PowerShell's UTF-16", [Buffer.from(`\uFEFF${both.replaceAll("\n", "\r\n")}`, "utf16le")]],
  ["a PodList", [JSON.stringify({ kind: "PodList", items: cluster.pods }), list(failure)]],
  [
    "events.k8s.io",
    [
      list(pod, {
        kind: "Event",
        reason: "Failed",
        note: messages.noTag,
        regarding: failure.involvedObject,
      }),
    ],
  ],
  [
    "a mirror pod",
    [
      list(
        {
          ...pod,
          metadata: {
            ...pod.metadata,
            uid: "mirror",
            annotations: { "kubernetes.io/config.mirror": "uid-web-1" },
          },
        },
        failure,
      ),
    ],
  ],
])("reads %s", async (_, files) => {
  const { code, output } = await doctor(files);
  expect(output.split("\n")).toEqual([
    "Pods: 1. Events: 1. Findings: 1.",
    "",
    `image.notFound: ${image} (1)`,
    "  The image doesn't exist. Check the tag, and that it was pushed.",
    "  shop/web-1 [app]",
    `    > ${messages.noTag}`,
  ]);
  expect(code).toBe(1);
});

it.each([
  ["file0 is empty", "\n", []],
  ["Use -o json", "NAME READY STATUS\nweb-1 0/1 Pending\n", []],
  ["file0:3: This isn't valid", both.slice(0, 30), []],
  ["file0: Pod web-1: status is missing", list({ ...pod, status: null }), []],
  ["has no pods", list(failure), []],
  ["Can't read gone.json", both, ["gone.json"]],
])("rejects bad input with %j", async (message, content, flags) => {
  expect(await doctor([content], ...flags)).toEqual({
    code: 2,
    output: expect.stringContaining(message),
  });
});

it("exits with 0 for healthy pods, and says what it didn't see", async () => {
  const content = list({ kind: "Pod", ...podWith([running(true)]) }, { kind: "Service" });
  expect(await doctor([content])).toEqual({
    code: 0,
    output: expect.stringMatching(/no events.*\n.*Service/),
  });
});

it("prints JSON or Chinese", async () => {
  expect(JSON.parse((await doctor([both], "--json")).output)).toMatchObject({
    findings: [{ cause: "image.notFound", affected: [{ name: "shop/web-1" }] }],
  });
  expect((await doctor([both], "--lang", "zh")).output).toContain("镜像不存在");
});

it("shortens long lists and strips control characters", async () => {
  const crashed = podWith([crashing(exited(1, "Error", "\u001b[31mpanic"))]);
  const content = list(
    ...[..."abcdefg"].map((name) => ({ kind: "Pod", ...crashed, metadata: { name } })),
  );
  const { output } = await doctor([content]);
  expect(output).toContain("and 2 more");
  expect(output).not.toContain("\u001b");
  expect((await doctor([content], "--all")).output).toContain("default/g");
});
