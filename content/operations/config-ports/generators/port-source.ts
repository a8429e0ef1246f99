import { containerEnv } from "@/labs/config-resolver/solution/environment";
import { resolve } from "@/labs/config-resolver/solution/resolve";
import { settings, type Setting } from "@/labs/config-resolver/solution/settings";
import { generator, sentences, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

type Source = "flag" | "env" | "envFrom" | "file";

const sources: Record<Source, { readonly place: Text; readonly noun: Text }> = {
  flag: { place: { en: "Flag", zh: "命令行参数" }, noun: { en: "the flag", zh: "命令行参数" } },
  env: {
    place: { en: "`env`", zh: "`env`" },
    noun: { en: "the variable in `env`", zh: " `env` 里的变量" },
  },
  envFrom: {
    place: { en: "ConfigMap, by `envFrom`", zh: "ConfigMap（`envFrom`）" },
    noun: { en: "the variable from `envFrom`", zh: " `envFrom` 导入的变量" },
  },
  file: {
    place: { en: "Config file", zh: "配置文件" },
    noun: { en: "the config file", zh: "配置文件" },
  },
};

interface Line {
  readonly source: Source;
  readonly setting: Setting;
  readonly port: number;
}

function written({ source, setting, port }: Line): string {
  if (source === "flag") return `${setting.flag}=${port}`;
  return source === "file" ? `${setting.name}: ${port}` : `${setting.variable}=${port}`;
}

/** Builds the container's environment as the kubelet does at its start, and runs the reference's loader. */
function portOf({ name }: Setting, lines: readonly Line[]): number | undefined {
  const from = (source: Source) => lines.filter((line) => line.source === source);
  const variables = (source: Source) =>
    from(source).map(({ setting, port }) => ({ name: setting.variable, value: `${port}` }));
  const data = Object.fromEntries(variables("envFrom").map((one) => [one.name, one.value]));
  const container = {
    name: "chat",
    env: variables("env"),
    envFrom: [{ configMapRef: { name: "ports" } }],
  };
  const { config } = resolve({
    args: from("flag").map(written),
    env: containerEnv({ containers: [container] }, [], [{ metadata: { name: "ports" }, data }]),
    file: from("file").map(written).join("\n"),
  });
  return config?.find((one) => one.name === name)?.port;
}

export default generator({
  title: { en: "Which source of a setting wins", zh: "哪个来源的配置生效" },
  section: "precedence",
  variants: ["flag", "env", "envFrom", "file"],
  draw(random, variant) {
    const [asked, other] = shuffled(random, settings.slice(0, 3)) as [Setting, Setting];
    const ports = shuffled(random, [4000, 4100, 5000, 5500, 6000, 7000, 8080, 8443, 9000]);
    const lines = shuffled(random, Object.keys(sources) as Source[]).map((source, i): Line => ({
      source,
      setting: random.pick([asked, asked, other]),
      port: ports[i]!,
    }));
    const answer = portOf(asked, lines);
    const winner = lines.find(({ port }) => port === answer);
    if (winner?.source !== variant) return undefined;
    // Except for the file, the winner has a rival among the other sources.
    if (variant !== "file" && lines.filter(({ setting }) => setting === asked).length < 2)
      return undefined;
    const edited: Line = { source: "envFrom", setting: asked, port: ports[4]! };

    const reasonFor = (line: Line): Text => {
      if (line.setting !== asked) {
        return {
          en: `That is the value for \`${other.name}\`. Each setting is decided separately.`,
          zh: `这是 \`${other.name}\` 的值。每项配置各自决定，互不影响。`,
        };
      }
      if (line === edited) {
        return {
          en: "Variables are set when a container starts. Neither a ConfigMap edit nor a reload changes them.",
          zh: "环境变量在容器启动时就定了，改 ConfigMap 或重新加载都不会让它变。",
        };
      }
      if (line !== winner) {
        return {
          en: `It is overridden by ${sources[winner.source].noun.en}.`,
          zh: `它被${sources[winner.source].noun.zh}覆盖了。`,
        };
      }

      return sentences(
        {
          en: `The order is flag, \`env\`, \`envFrom\`, file. The first of these that sets \`${asked.name}\` is ${sources[line.source].noun.en}.`,
          zh: `优先级从高到低是命令行参数、\`env\`、\`envFrom\`、配置文件。其中第一个设置了 \`${asked.name}\` 的是${sources[line.source].noun.zh}。`,
        },
        line.source === "envFrom" && {
          en: "It keeps the value that it had when the container started.",
          zh: "它保持容器启动时的值。",
        },
      );
    };

    return {
      given: [
        {
          caption: { en: "A server's container starts with", zh: "服务的容器启动时的配置" },
          columns: [
            { en: "Source", zh: "来源" },
            { en: "Setting", zh: "内容" },
          ],
          rows: lines.map((line) => [sources[line.source].place, `\`${written(line)}\``]),
        },
        {
          en: `The server prefers a flag to an environment variable, and a variable to its config file. Later, \`${written(edited)}\` is written to the ConfigMap. The server reloads its configuration without a restart.`,
          zh: `这个服务优先采用命令行参数，其次是环境变量，最后是配置文件。后来有人在 ConfigMap 里写入了 \`${written(edited)}\`。服务没有重启，只是重新加载了配置。`,
        },
      ],
      prompt: { en: `What is \`${asked.name}\` now?`, zh: `现在 \`${asked.name}\` 是多少？` },
      answer: `${answer}`,
      options: [...lines, edited].map((line) => ({
        value: `${line.port}`,
        reason: reasonFor(line),
      })),
    };
  },
});
