import { expect, it } from "vitest";
import type { Json, Trace } from "@/lib/sim";
import { focusOf } from "@/lib/ui/trace-viewer/model/focus";
import { traceOf } from "@/lib/ui/trace-viewer/model/testing";
import { modelOf } from "@/lib/ui/trace-viewer/model/trace-model";
import { describeEvent } from "@/lib/ui/trace-viewer/words/describe-event";
import lens from "./lens";

const cluster = (count: number): Json => ({
  shows: {
    desired: 3,
    pods: Array.from({ length: count }, (_, i) => ({ name: `web-${i}`, ending: false })),
  },
});
const blamed = (trace: Trace) => {
  const { focus, focusIsEnd } = focusOf(trace, trace.events.length - 1, lens);
  return focusIsEnd ? undefined : focus;
};
const event = "DELETED web-b";
const after = (calls: number, writes = ["create pods default"]): Json => ({
  "waiting for onEvent": Array.from({ length: 3 - calls }, () => event),
  ...(calls > 0 && { calls, "last call": { event, delivery: calls, writes } }),
});

it("opens a run with a repeated event at the call that made one pod too many, and says so", () => {
  const trace = traceOf(
    ["apiserver", "controller"],
    [
      [0, "controller", "state", -1, after(0)],
      [1, "apiserver", "state", -1, cluster(3)],
      [2, "controller", "state", -1, after(1)],
      [3, "apiserver", "state", -1, cluster(4)],
      [4, "controller", "state", -1, after(2)],
      [6, "controller", "state", -1, after(3, [])],
    ],
  );
  const say = (index: number, locale: "en" | "zh") =>
    describeEvent(modelOf(trace), index, locale, lens);
  expect(blamed(trace)).toBe(4);
  expect(say(3, "en")).toBe("web has 4 pods and should have 3");
  expect(say(4, "en")).toBe(
    "Your controller got DELETED web-b for the second time and created 1 pod. That was delivery #2, and #3 starts now",
  );
  expect(say(5, "zh")).toBe("你的控制器收到 DELETED web-b（第 3 次），没有写入任何内容");
  expect(lens.spans?.(trace, "en").map(({ from, to, label }) => [from, to, label])).toEqual([
    [0, 2, event],
    [2, 4, `${event} #2`],
    [4, 6, `${event} #3`],
  ]);
});

it("blames the pass that deleted a ready pod first, and no pass that rightly wrote nothing", () => {
  const shows = (pods: Json, deleted: string[]): Json => ({ shows: { desired: 0, pods, deleted } });
  const notReady = [{ name: "web-c", ending: false }];
  const focus = (deleted: string[], atEnd: Json) =>
    blamed(
      traceOf(
        ["apiserver", "controller"],
        [
          [1, "apiserver", "state", -1, shows(notReady, deleted)],
          [2, "controller", "state", -1, after(1, ["delete pods default/web-b"])],
          [3, "apiserver", "state", -1, shows(atEnd, deleted)],
          [4, "controller", "state", -1, after(2, [])],
        ],
      ),
    );
  expect(focus(["web-b"], [])).toBe(1);
  expect(focus([], [])).toBeUndefined();
  expect(focus([], notReady), "the last pass left a pod too many").toBe(3);
});

it("shows the call that is still running when a run ends", () => {
  const trace = traceOf(
    ["controller"],
    [
      [1, "controller", "state", -1, { "now handling": event, "waiting for onEvent": [] }],
      [2, "controller", "state", -1, { "now handling": event, "waiting for onEvent": [event] }],
    ],
  );
  expect(describeEvent(modelOf(trace), 0, "en", lens)).toBe(`Your controller is handling ${event}`);
  expect(lens.spans?.(trace, "en")).toMatchObject([{ from: 1, to: Infinity, label: event }]);
});

it("tells a broken rule as what the controller did", () => {
  const detail = { invariant: "pods that are not ready go first", message: "DELETE web-d" };
  const trace = traceOf(["controller"], [[1, "controller", "violation", -1, detail]]);
  expect(describeEvent(modelOf(trace), 0, "en", lens)).toBe(
    "The invariant “pods that are not ready go first” is violated: your controller deleted web-d",
  );
});

it("says which waiting events are repeats", () => {
  const waiting = [
    event,
    "ADDED web-x",
    "ADDED web-x",
    "ADDED web-y",
    "MODIFIED web",
    "MODIFIED web",
  ];
  const state = { "now handling": event, "waiting for onEvent": waiting };
  expect(lens.fields?.("controller", state)).toEqual({
    ...state,
    repeated: [event, "ADDED web-x"],
  });
});

it("lists the cluster as flat fields", () => {
  const pods = [{ name: "web-b", ending: false, ready: false }];
  const state = { revision: 7, watches: 2, requests: [], shows: { desired: 3, pods } };
  expect(lens.fields?.("apiserver", state)).toEqual({
    desired: 3,
    pods: ["web-b"],
    "not ready": ["web-b"],
    "status.replicas": null,
    requests: [],
  });
});
