import { frozen } from "@/labs/world/testing/given";
import { showState } from "../../world/show-state";
import { boardOf } from "../observe";
import type { Config, Layer, Problem, Server, Sources } from "../starter/settings";
import type { Context } from "./student";

const empty: Sources = { args: [], env: {}, file: "" };

function expectProblems(
  t: Context,
  sources: Partial<Sources>,
  actual: readonly Problem[] | undefined,
  expected: string[],
): void {
  const given = JSON.stringify(sources);
  t.expect(actual?.map(({ code, origin }) => `${code} (${origin})`).sort(), {
    en: `The wrong problems were reported for the input ${given}`,
    zh: `输入为 ${given} 时，报告的问题或其出处不正确`,
  }).toEqual([...expected].sort());
}

/** Parses the one source that is given. Entries and problems can come in any order. */
export function expectLayer(
  t: Context,
  source: Partial<Sources>,
  entries: string[],
  problems: string[] = [],
): void {
  const { flags, environment, file } = t.student;
  const given = JSON.stringify(source);
  let layer: Layer | undefined;
  if (source.args) layer = flags.parseFlags(frozen(source.args));
  else if (source.env) layer = environment.parseEnv(source.env);
  else layer = file.parseFile(source.file ?? "");
  showState(t.sim(), "server", boardOf(source, layer));
  t.expect(JSON.stringify(source), {
    en: "The parser must not change its input, which is parsed again on every reload",
    zh: "解析函数不能改动输入，每次重新加载都要再解析一遍",
  }).toBe(given);
  t.expect(
    layer?.entries?.map(({ name, value, origin }) => `${name}=${value} (${origin})`).sort(),
    {
      en: `The parser returned the wrong entries for the input ${given}`,
      zh: `输入为 ${given} 时，解析出的值或其出处不正确`,
    },
  ).toEqual([...entries].sort());
  expectProblems(t, source, layer?.problems, problems);
}

export function expectPorts(
  t: Context,
  sources: Partial<Sources>,
  ports: number[] | undefined,
  problems: string[] = [],
): Config | undefined {
  const result = t.student.resolve.resolve(frozen({ ...empty, ...sources }));
  showState(t.sim(), "server", boardOf(sources, result));
  expectProblems(t, sources, result?.problems, problems);
  const given = JSON.stringify(sources);
  t.expect(
    result.config?.map(({ port }) => port),
    {
      en: `resolve returned the wrong ports for the input ${given}. They are listed in the order ws, api, rpc, prometheus`,
      zh: `输入为 ${given} 时，resolve 返回的端口不正确。端口依次是 ws、api、rpc、prometheus`,
    },
  ).toEqual(ports);
  return result.config;
}

/** A sidecar in the same pod listens here. */
export const takenPort = 15000;

/**
 * A server that fails the test as soon as a port of its active configuration isn't open. Returns
 * a function that reloads it and checks the outcome.
 */
export function startServer(t: Context, fixed: Partial<Sources> = {}) {
  const sim = t.sim();
  sim.spawn("server", () => ({}));
  const open = new Set<number>();
  let config: Config = [];
  let sources = empty;

  const step = (call: string, problems: readonly Problem[] = []) => {
    sim.advanceSync(1);
    sim.note(call);
    // The active values may come from an earlier file, so they don't mark this one's lines.
    sim.state("server", {
      ...boardOf(sources, { problems }),
      values: boardOf({}, { config }).values,
      listening: [...open],
    });
    const down = config.find(({ port }) => port !== 0 && !open.has(port));
    if (down) {
      t.fail({
        en: `After ${call}, ${down.name} is ${down.port}, but that port isn't open. Open the new ports, call activate, and then close the old ones.`,
        zh: `${call} 之后，${down.name} 是 ${down.port}，但这个端口没有在监听。应先监听新端口，再切换配置，最后关闭旧端口。`,
      });
    }
  };

  const server: Server = {
    get config() {
      return config;
    },
    listen(port) {
      if (open.has(port) || port === takenPort)
        throw new Error(`listen tcp :${port}: address already in use`);
      open.add(port);
      step(`listen(${port})`);
    },
    close(port) {
      // 0 means that a listener is off, so closing it does nothing.
      if (port !== 0 && !open.delete(port)) {
        t.fail({
          en: `close(${port}) was called, but the server isn't listening on that port.`,
          zh: `调用了 close(${port})，但服务器并没有监听这个端口。`,
        });
      }
      step(`close(${port})`);
    },
    activate(next) {
      config = next;
      step("activate()");
    },
  };

  return (file: string, ports: number[], problems: string[] = []): Config => {
    sources = { ...empty, ...fixed, file };
    const reported = t.student.reload.reload(server, frozen(sources));
    step("reload()", reported);
    expectProblems(t, { ...fixed, file }, reported, problems);
    const given = JSON.stringify(file);
    t.expect(
      config.map(({ port }) => port),
      {
        en: `After loading ${given}, the active configuration has the wrong ports`,
        zh: `加载 ${given} 后，生效配置中的端口不正确`,
      },
    ).toEqual(ports);
    t.expect([...open].sort(), {
      en: `After loading ${given}, the server should be listening on exactly the active ports`,
      zh: `加载 ${given} 后，服务器应恰好监听生效配置中的端口`,
    }).toEqual(ports.filter((port) => port !== 0).sort());
    return config;
  };
}

export const firstFile = "ws_port: 4000";

/**
 * Gives the file each of the contents for so many milliseconds, and checks what the watcher
 * reports.
 */
export async function expectChanges(
  t: Context,
  versions: [text: string | undefined, ms: number][],
  expected: string[],
): Promise<void> {
  const sim = t.sim();
  let file: string | undefined = firstFile;
  const changes: string[] = [];
  const reads = new Set<number>();
  sim.spawn("server", ({ clock, log }) => ({
    start: () =>
      t.student.watch.watchFile(
        clock,
        firstFile,
        () => {
          reads.add(clock.now());
          return file;
        },
        (text) => {
          changes.push(text);
          log.info(`onChange(${JSON.stringify(text)})`);
        },
      ),
  }));
  await sim.advance(2500);
  for (const [text, ms] of versions) {
    file = text;
    sim.state("server", boardOf({ file: text ?? "" }));
    await sim.advance(ms);
  }
  const story = versions.map(([text, ms]) => `${JSON.stringify(text)} (${ms} ms)`).join(" → ");
  t.expect(changes, {
    en: `The file changed from "${firstFile}" to ${story}. onChange should be called once for each new version that stays the same for two consecutive reads`,
    zh: `文件从 "${firstFile}" 依次变为 ${story}。每份稳定下来的新内容应触发一次 onChange`,
  }).toEqual(expected);
  const [first = 0, second = 0] = reads;
  t.expect(second - first, {
    en: "The time between two reads of the file should be 1000 ms",
    zh: "watchFile 两次读取文件的间隔应为 1000 ms",
  }).toBe(1000);
}
