import { frozen } from "@/labs/world/testing/given";
import { FakeCluster } from "../fake-cluster";
import type { Chart, Values } from "../starter/chart";
import type { Options, Release } from "../starter/release";
import type { Modules } from "./student";

export type Command = "install" | "upgrade" | "rollback" | "uninstall";

const hook = (name: string) => `apiVersion: batch/v1
kind: Job
metadata:
  name: ${name}
  annotations:
    helm.sh/hook: ${name}-install,${name}-upgrade,${name}-rollback,${name}-delete
`;

/** The ConfigMap `web` holds the values, and the hooks `pre` and `post` run around every command. */
const chart: Chart = frozen({
  name: "web",
  templates: {
    "templates/all.yaml": `apiVersion: v1
kind: ConfigMap
metadata:
  name: web
data: {{ toJson .Values }}
---
${hook("pre")}---
${hook("post")}`,
  },
});

export const failures = {
  preHook: /wait pre/,
  apply: /(get|create|patch|delete) web/,
  wait: /wait\w* web/,
  postHook: /wait post/,
};

export interface Step extends Options {
  readonly values?: Values;
  /** Where the cluster fails. A second entry is for the automatic rollback. */
  readonly fail?: readonly (keyof typeof failures)[];
  /** The client dies right after it stores the new revision. */
  readonly killed?: boolean;
}

class Killed extends Error {}

/** One release in one cluster, and the commands that were run on it. */
export class Session {
  readonly kube = new FakeCluster();
  readonly commands: string[] = [];
  /** The last command that returned a promise, if any did. */
  asyncCommand: Command | undefined;
  readonly #helm: Modules;
  readonly #release: Release;
  #client: "alive" | "doomed" | "dead" = "alive";

  constructor(helm: Modules) {
    const history = new helm.release.History();
    const create = history.create.bind(history);
    const setStatus = history.setStatus.bind(history);
    history.create = (...args) => {
      create(...args);
      if (this.#client === "alive") return;
      this.#client = "dead";
      throw new Killed();
    };
    history.setStatus = (...args) => {
      if (this.#client === "dead") throw new Killed();
      setStatus(...args);
    };
    this.#helm = helm;
    this.#release = { name: "prod", kube: this.kube, history };
  }

  get history(): string[] {
    return this.#release.history.list().map(({ number, status }) => `${number} ${status}`);
  }

  get data(): unknown {
    return this.kube.objects.find(({ kind }) => kind === "ConfigMap")?.["data"];
  }

  /** Returns "ok", "killed", or the code of the `ReleaseError`. */
  run(command: Command, step: Step = {}): string {
    const { values = {}, fail = [], killed, ...options } = step;
    const { actions, uninstall, release } = this.#helm;
    this.commands.push(`${command} ${JSON.stringify(step)}`.replace(" {}", ""));
    this.kube.calls.length = 0;
    this.kube.failures = fail.map((place) => failures[place]);
    this.#client = killed ? "doomed" : "alive";
    try {
      let returned: unknown;
      if (command === "uninstall") uninstall.uninstall(this.#release, options);
      else if (command === "rollback") returned = actions.rollback(this.#release, options);
      else returned = actions[command](this.#release, chart, frozen(values), frozen(options));
      if (returned instanceof Promise) this.asyncCommand = command;
      return "ok";
    } catch (error) {
      if (error instanceof Killed) return "killed";
      if (!(error instanceof release.ReleaseError)) throw error;
      return killed && error.code.startsWith("failed") ? "killed" : error.code;
    }
  }
}
