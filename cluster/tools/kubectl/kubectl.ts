import type { Text } from "@/lib/contract/text";
import { Api, isNamed, type DiscoveryCache, type Resource } from "./api";
import { applyCommands } from "./apply";
import { attachCommands } from "./attach";
import { authCommands } from "./auth";
import { changeCommands } from "./change";
import { flagsFrom, type Commands, type Environment } from "./command";
import { ExplainedError } from "@/cluster/basics/explained-error";
import { configCommands } from "./config";
import { createCommands } from "./create";
import { debugCommands } from "./debug";
import { deleteCommands } from "./delete";
import { describeCommands } from "./describe";
import { diffCommands } from "./diff";
import { editCommands } from "./edit";
import { execCommands } from "./exec";
import { flagsIn, globalFlags, parseFlags } from "./flags";
import { getCommands } from "./get";
import { inspectCommands } from "./inspect";
import { logsCommands } from "./logs";
import { nodeCommands } from "./nodes";
import { alignColumns } from "./output";
import { portForwardCommands } from "./port-forward";
import { rolloutCommands } from "./rollout";
import { runCommands } from "./run";
import { setCommands } from "./set";
import { topCommands } from "./top";

const commands: Commands = {
  ...getCommands,
  ...describeCommands,
  ...logsCommands,
  ...execCommands,
  ...attachCommands,
  ...debugCommands,
  ...portForwardCommands,
  ...topCommands,
  ...applyCommands,
  ...diffCommands,
  ...editCommands,
  ...changeCommands,
  ...setCommands,
  ...deleteCommands,
  ...runCommands,
  ...createCommands,
  ...rolloutCommands,
  ...nodeCommands,
  ...authCommands,
  ...inspectCommands,
  ...configCommands,
};
/** Other spellings of a command's second word. */
const aliases = new Map(
  Object.entries({
    cj: "cronjob",
    cm: "configmap",
    deploy: "deployment",
    ing: "ingress",
    no: "node",
    nodes: "node",
    ns: "namespace",
    pc: "priorityclass",
    pdb: "poddisruptionbudget",
    po: "pod",
    pods: "pod",
    resourcequota: "quota",
    sa: "serviceaccount",
    svc: "service",
  }),
);

function missingCommandText(name: string): Text {
  if (["cp", "proxy"].includes(name)) {
    return {
      en: `"kubectl ${name}" isn't available, because the containers are simulated. Try "kubectl exec", "kubectl logs" or "curl SERVICE".`,
      zh: `容器是模拟的，所以没有 kubectl ${name}。可以改用 kubectl exec、kubectl logs 或 curl SERVICE。`,
    };
  }
  return {
    en: `this kubectl has no command "${name}". Run "kubectl help" for the list.`,
    zh: `这里的 kubectl 没有“${name}”命令。运行 kubectl help 查看命令列表。`,
  };
}

function unknownFlagText(command: string, flag: string): Text {
  return {
    en: `unknown flag: ${flag}. "kubectl ${command} --help" lists what this kubectl supports.`,
    zh: `不支持参数 ${flag}。运行 kubectl ${command} --help 查看这里支持的用法。`,
  };
}

/** The longest run of first words that names a command or a group of commands, and the commands in that group. */
function lookUp(
  [first = "", second = "", third = ""]: readonly string[],
  names: readonly string[],
) {
  const words = [first, aliases.get(second) ?? second, third];
  const familyOf = (name: string) => names.filter((one) => one.startsWith(`${name} `));
  const name =
    [3, 2, 1]
      .map((count) => words.slice(0, count).join(" "))
      .find((one) => names.includes(one) || familyOf(one).length > 0) ?? "";
  return {
    name,
    command: commands[name],
    length: name ? name.split(" ").length : 0,
    family: familyOf(name),
  };
}

/** The terminal's kubectl. Like the real one, it asks the API server over HTTP. */
export class Kubectl {
  readonly #cache: DiscoveryCache = { resources: [] };

  /** The resource types that discovery has found so far. */
  get resources(): readonly Resource[] {
    return this.#cache.resources;
  }

  async run(argv: readonly string[], environment: Environment): Promise<void> {
    const { locale, write, oldBehaviors } = environment;
    const lacks: Record<string, boolean> = {
      "set selector": oldBehaviors.lacksSetSelector,
      "set subject": oldBehaviors.lacksSetSubject,
    };
    const names = Object.keys(commands).filter((name) => !lacks[name]);
    const print = (line: string) => write(`${line}\n`);
    const printSummaries = (commandNames: readonly string[]) =>
      print(
        alignColumns(commandNames.map((one) => [`kubectl ${one}`, commands[one]!.summary[locale]])),
      );
    const global = parseFlags(argv, globalFlags);
    const words = global.args.slice(global.args[0] === "help" ? 1 : 0);
    if (words.length === 0) return printSummaries(names);
    const { name, command, length, family } = lookUp(words, names);
    if (!command) {
      if (words.length === length) return printSummaries(family);
      throw new ExplainedError(missingCommandText(words.slice(0, length + 1).join(" ")));
    }
    const ownFlags = name === "version" && oldBehaviors.lacksClientVersion ? "" : command.flags;
    const spec = `${ownFlags} ${globalFlags}`;
    if (global.values.has("help") || global.args[0] === "help") {
      print(`${command.summary[locale]}\n\n  kubectl ${name} ${command.usage}\n`);
      for (const flag of flagsIn(spec)) {
        print(
          `  ${flag.short ? `-${flag.short},` : "   "} --${flag.name}${flag.takesValue ? "=…" : ""}`,
        );
      }
      return family.length > 0 ? printSummaries(family) : undefined;
    }
    const { args, values, rest, unknown } = parseFlags(argv, spec);
    if (unknown[0]) throw new ExplainedError(unknownFlagText(name, unknown[0]));
    const defaults: Record<string, string | undefined> = {
      "field-manager": command.flags.includes("field-manager") ? `kubectl-${words[0]}` : undefined,
      output: values.has("template") ? "go-template" : undefined,
      ...command.defaults,
    };
    const flags = flagsFrom((one) => values.get(one) ?? [defaults[one] ?? []].flat());
    await command.run({
      ...environment,
      ...flags,
      print,
      rest,
      args: args.slice(length),
      namespace: flags.has("all-namespaces")
        ? ""
        : flags.flag("namespace") || environment.kubeconfig.namespace,
      api: new Api(environment, this.#cache, flags),
    });
  }

  /** What could come after `before`. The caller keeps the candidates that start with `word`. */
  complete(
    before: readonly string[],
    word: string,
    namesOf: (resource: Resource, namespace: string | undefined) => string[],
  ): string[] {
    const { resources } = this.#cache;
    const objects = (type: string, namespace?: string) =>
      resources.filter((one) => isNamed(one, type)).flatMap((one) => namesOf(one, namespace));
    if (before.at(-1) === "-n") return objects("namespaces");
    if (before.at(-1) === "-o") return ["wide", "yaml", "json", "name"];
    // The placeholder is the word being typed. A flag before it takes it as its value.
    const { command, length, family } = lookUp(
      parseFlags([...before, ""], globalFlags).args,
      Object.keys(commands),
    );
    const spec = `${command?.flags ?? ""} ${globalFlags}`;
    const { args, values } = parseFlags([...before, ""], spec);
    if (word.startsWith("-")) return flagsIn(spec).map((flag) => `--${flag.name}`);
    if (args.at(-1) !== "") return [];
    if (args.length === 1) return Object.keys(commands).map((one) => one.split(" ")[0]!);
    if (args.length === length + 1 && family.length > 0)
      return family.map((one) => one.split(" ")[length]!);
    const namespace = values.get("namespace")?.at(-1);
    const [prefix = "", partial] = word.split("/");
    if (partial !== undefined) return objects(prefix, namespace).map((one) => `${prefix}/${one}`);
    const type = /POD\|/.test(command?.usage ?? "")
      ? "pods"
      : command?.usage === "NODE"
        ? "nodes"
        : args[length];
    return type ? objects(type, namespace) : resources.map((one) => one.name);
  }
}
