import { frozen } from "@/labs/world/testing/given";
import { showState } from "../../world/show-state";
import { cardsOf, type Card } from "../observe";
import { chatApp, processOf } from "../samples";
import type { App, Manifest, Process } from "../starter/app";
import type { Context } from "./student";

const show = (t: Context, waves: Card[][]) => showState(t.sim(), "installer", { waves });

/** The message of an AppError. Any other error is a bug, and fails the test as it is. */
export function messageOf(t: Context, error: unknown): string {
  if (error instanceof t.student.app.AppError) return error.message;
  throw error;
}

export function outcome<T>(t: Context, run: () => T): T | string {
  try {
    return run();
  } catch (error) {
    return messageOf(t, error);
  }
}

/** Each entry of `graph` is a name followed by its dependencies. */
export function expectOrder(t: Context, graph: string[][], expected: string[][] | string): void {
  const processes = frozen(
    graph.map(([name = "", ...dependsOn]) =>
      processOf(name, dependsOn.length > 0 ? { dependsOn } : {}),
    ),
  );
  const waves = outcome(t, () => t.student.order.startOrder(processes));
  if (Array.isArray(waves)) {
    show(
      t,
      waves.map((wave) =>
        wave.map(({ name, dependsOn = [] }) => ({ name: String(name), dependsOn })),
      ),
    );
  }
  const given = graph.map(([name, ...needs]) => `${name} → [${needs.join(", ")}]`).join(", ");
  t.expect(
    Array.isArray(waves) ? waves.map((wave) => wave.map(({ name }) => name).sort()) : waves,
    {
      en: `startOrder returned the wrong waves, or threw the wrong AppError, for ${given}`,
      zh: `依赖关系为 ${given}。startOrder 返回的批次或抛出的 AppError 不正确`,
    },
  ).toEqual(expected);
}

function sample(name: string, changes: Partial<Process>): [App, Process] {
  const app = chatApp({ [name]: changes });
  return [app, app.processes.find((one) => one.name === name) ?? processOf(name)];
}

export function templateOf(t: Context, name: string, changes: Partial<Process> = {}) {
  const template = t.student.template.podTemplate(...sample(name, changes));
  return { ...template, container: template?.spec?.containers?.[0] };
}

export function workloadOf<K extends Manifest["kind"]>(
  t: Context,
  kind: K,
  name: string,
  changes: Partial<Process> = {},
) {
  const [app, process] = sample(name, changes);
  const workload = t.student.workload.workload(frozen(app), frozen(process));
  if (workload) show(t, [cardsOf(app.processes, [workload])]);
  const given = JSON.stringify(process);
  t.expect(`${workload?.apiVersion} ${workload?.kind}`, {
    en: `workload returned the wrong apiVersion or kind for ${given}`,
    zh: `为 ${given} 生成的工作负载，apiVersion 或 kind 不正确`,
  }).toBe(`${kind === "Job" ? "batch" : "apps"}/v1 ${kind}`);
  return workload as Extract<Manifest, { kind: K }>;
}

export function planOf(t: Context, app = chatApp()): Manifest[][] {
  const waves = t.student.plan.plan(frozen(app));
  if (!Array.isArray(waves) || !waves.every(Array.isArray)) {
    t.fail({
      en: "plan must return an array of waves, each an array of objects.",
      zh: "plan 应返回批次的数组，每一批又是对象的数组。",
    });
  }
  show(
    t,
    waves.map((wave) => cardsOf(app.processes, wave)),
  );
  return waves;
}

export const labels = (name: string) => ({
  "app.kubernetes.io/instance": "chat",
  "app.kubernetes.io/name": name,
});
