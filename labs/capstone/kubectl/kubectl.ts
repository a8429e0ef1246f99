import type { Text } from "@/lib/contract/text";
import { Api, isNamed, type DiscoveryCache, type Resource } from "./api";
import { changeCommands } from "./change";
import { ExplainedError, type Commands, type Environment } from "./command";
import { createCommands } from "./create";
import { describeCommands } from "./describe";
import { flagsIn, globalFlags, parseFlags } from "./flags";
import { getCommands } from "./get";
import { inspectCommands } from "./inspect";
import { nodeCommands } from "./nodes";
import { aligned } from "./output";
import { rolloutCommands } from "./rollout";

const commands: Commands = {
  ...getCommands,
  ...describeCommands,
  ...changeCommands,
  ...createCommands,
  ...rolloutCommands,
  ...nodeCommands,
  ...inspectCommands,
};
const names = Object.keys(commands);
const aliases = new Map(
  Object.entries({
    deploy: "deployment",
    ns: "namespace",
    cm: "configmap",
    sa: "serviceaccount",
    pdb: "poddisruptionbudget",
    pc: "priorityclass",
  }),
);

function whyMissing(name: string): Text {
  if (["exec", "attach", "cp", "debug", "port-forward", "proxy"].includes(name))
    return {
      en: `"kubectl ${name}" isn't available, because the containers are simulated. Try "kubectl logs" or "curl SERVICE".`,
      zh: `容器是模拟的，所以没有 kubectl ${name}。可以改用 kubectl logs 或 curl SERVICE。`,
    };
  if (name === "edit")
    return {
      en: '"kubectl edit" isn\'t available. Use "kubectl patch", or change a manifest under Files and apply it.',
      zh: "这里没有 kubectl edit。请用 kubectl patch，或者在“文件”中修改清单后再 apply。",
    };
  return {
    en: `this kubectl has no command "${name}". Run "kubectl help" for the list.`,
    zh: `这里的 kubectl 没有“${name}”命令。运行 kubectl help 查看命令列表。`,
  };
}

/** The command that some words begin with, and the commands that have the same first word. */
function lookUp([first = "", second = ""]: readonly string[]) {
  const name =
    [`${first} ${aliases.get(second) ?? second}`, first].find((one) => names.includes(one)) ?? "";
  return {
    name,
    command: commands[name],
    length: name.split(" ").length,
    family: names.filter((one) => one.startsWith(`${first} `)),
  };
}

/** The terminal's kubectl. Like the real one, it only knows what the API server tells it over HTTP. */
export class Kubectl {
  readonly #cache: DiscoveryCache = { resources: [] };

  async run(argv: readonly string[], environment: Environment): Promise<void> {
    const { locale, write } = environment;
    const print = (line: string) => write(`${line}\n`);
    const list = (some: readonly string[]) =>
      print(aligned(some.map((one) => [`kubectl ${one}`, commands[one]!.summary[locale]])));
    const global = parseFlags(argv, globalFlags);
    const words = global.args.slice(global.args[0] === "help" ? 1 : 0);
    if (words.length === 0) return list(names);
    const { name, command, length, family } = lookUp(words);
    if (!command) {
      if (family.length > 0 && words.length === 1) return list(family);
      throw new ExplainedError(whyMissing(words.slice(0, family.length > 0 ? 2 : 1).join(" ")));
    }
    const spec = `${command.flags} ${globalFlags}`;
    if (global.values.has("help") || global.args[0] === "help") {
      print(`${command.summary[locale]}\n\n  kubectl ${name} ${command.usage}\n`);
      for (const flag of flagsIn(spec))
        print(
          `  ${flag.short ? `-${flag.short},` : "   "} --${flag.name}${flag.takesValue ? "=…" : ""}`,
        );
      return length === 1 ? list(family) : undefined;
    }
    const { args, values, rest, unknown } = parseFlags(argv, spec);
    if (unknown[0])
      throw new ExplainedError({
        en: `unknown flag: ${unknown[0]}. "kubectl ${name} --help" lists what this kubectl supports.`,
        zh: `不支持参数 ${unknown[0]}。运行 kubectl ${name} --help 查看这里支持的用法。`,
      });
    const flags = (one: string) => values.get(one) ?? [];
    const flag = (one: string) => flags(one).at(-1);
    const has = (one: string) => (flag(one) ?? "false") !== "false";
    await command.run({
      ...environment,
      print,
      rest,
      flag,
      flags,
      has,
      args: args.slice(length),
      namespace: has("all-namespaces") ? "" : flag("namespace") || "default",
      api: new Api(environment, this.#cache, flag("as"), Number(flag("v")) >= 6),
    });
  }

  /** What could come after `before`. The caller keeps the candidates that start with `word`. */
  complete(
    before: readonly string[],
    word: string,
    namesOf: (resource: Resource, namespace: string) => string[],
  ): string[] {
    const { resources } = this.#cache;
    const objects = (type: string, namespace = "default") =>
      resources.filter((one) => isNamed(one, type)).flatMap((one) => namesOf(one, namespace));
    if (before.at(-1) === "-n") return objects("namespaces");
    if (before.at(-1) === "-o") return ["wide", "yaml", "json", "name"];
    // The placeholder is the word being typed. A flag before it takes it as its value.
    const { name, command, length, family } = lookUp(parseFlags([...before, ""], globalFlags).args);
    const spec = `${command?.flags ?? ""} ${globalFlags}`;
    const { args, values } = parseFlags([...before, ""], spec);
    if (word.startsWith("-")) return flagsIn(spec).map((flag) => `--${flag.name}`);
    if (args.at(-1) !== "") return [];
    if (args.length === 1) return names.map((one) => one.split(" ")[0]!);
    if (args.length === 2 && family.length > 0) return family.map((one) => one.split(" ")[1]!);
    const namespace = values.get("namespace")?.at(-1);
    const [prefix = "", partial] = word.split("/");
    if (partial !== undefined) return objects(prefix, namespace).map((one) => `${prefix}/${one}`);
    const type = name === "logs" ? "pods" : command?.usage === "NODE" ? "nodes" : args[length];
    return type ? objects(type, namespace) : resources.map((one) => one.name);
  }
}
