import type { MayAddFault, TestContext } from "@/lib/grader/harness/api";
import type { Text } from "@/lib/contract/text";
import type { Schedule, Simulation, StoryEvent, TraceEvent } from "@/lib/sim";
import type { Pod, SharedInformer } from "@reconcile/api";
import type { Recorder } from "./recorder";
import { tellPod, type HandlerCall } from "./pod-story";
import { nameOf, show, showAll } from "./pods";
import { Scene, type Subject, type World } from "./scene";

const names = ["a", "b", "c", "d"];
/** When faults and writes end, and when everything must have settled, in ms. A back-off that begins before the horizon lasts half a minute at most. */
const horizon = 15_000;
const until = 80_000;

const compaction = { en: "the API server compacts its history", zh: "API server 压缩历史记录" };
const disconnect = { en: "the API server closes all watches", zh: "API server 断开所有 watch" };

export interface FaultSetting {
  readonly count: number;
  readonly faults: number;
  /** The server forgets its history now and then. */
  readonly compacts: boolean;
}

/** One life of an informer, with the handlers that it was given. */
export interface Watched {
  readonly informer: SharedInformer<Pod>;
  readonly recorders: readonly Recorder[];
}

interface RecordedCall extends HandlerCall {
  readonly recorder: Recorder;
  readonly name: string;
  /** Whether the handler had found a problem by the end of this call. */
  readonly isAfterProblem: boolean;
}

/** Writes, cuts, lost messages and compactions at random times; afterwards store and handlers must show what the server has. */
export function faultScenario(
  t: TestContext<unknown>,
  make: (world: World) => Watched,
  { count, faults, compacts }: FaultSetting,
): Promise<void> {
  // No process crashes or pauses. Recorded grades were made with these schedules.
  const plan = faults > 0 ? { faults: { horizon, count: faults, maxDown: 0 } } : {};
  return t.schedules(
    { count, processes: Scene.processes, until, ...plan },
    (schedule, sim, mayAddFault) => run(t, make, schedule, sim, compacts, mayAddFault),
  );
}

async function run(
  t: TestContext<unknown>,
  make: (world: World) => Watched,
  schedule: Schedule,
  sim: Simulation,
  compacts: boolean,
  mayAddFault: MayAddFault,
): Promise<void> {
  let recorders: readonly Recorder[] = [];
  const calls: RecordedCall[] = [];
  // Each life of the client begins with nothing, and so do its handlers.
  const scene = new Scene(sim, (world) => {
    const watched = make(world);
    recorders = watched.recorders;
    for (const recorder of recorders) {
      recorder.onCall = (name, what) => {
        const isAfterProblem = recorder.problem !== undefined;
        calls.push({ recorder, name, what, time: sim.now, isAfterProblem });
      };
    }
    return watched.informer;
  });
  const { storage } = scene;
  for (let at = 0; at < horizon; at += sim.random.int(50, 1_200))
    sim.at(at, () => write(scene, sim, compacts, mayAddFault));
  sim.invariant(
    "the calls of a handler fit together",
    () => recorders.find(({ problem }) => problem !== undefined)?.problem,
  );
  sim.narrate((events) => tellFailure(events, scene, recorders, calls));
  if (schedule.faults.length > 0) sim.inject(schedule.faults);
  await sim.run({ until: schedule.until });

  const expected = showAll(storage.pods());
  t.expect(showAll(scene.subject.getIndexer().list()), {
    en: "Long after the last write and the last fault, the store should have the same pods as the server",
    zh: "最后一次写入和故障过去很久之后，本地缓存里的 Pod 应当与服务端一致",
  }).toEqual(expected);
  for (const [i, recorder] of recorders.entries()) {
    t.expect(showAll([...recorder.pods.values()]), {
      en: `Replaying all notifications of handler ${i + 1} should give the same pods as the server has`,
      zh: `按处理函数 ${i + 1} 收到的全部通知推算，得到的 Pod 应当与服务端一致`,
    }).toEqual(expected);
  }
}

/** Tells of the first pod that a handler or the store has wrong. */
function tellFailure(
  events: readonly TraceEvent[],
  { sim, storage, subject }: Scene<SharedInformer<Pod>>,
  recorders: readonly Recorder[],
  calls: readonly RecordedCall[],
): StoryEvent[] {
  const listCalls = (recorder: Recorder | undefined, name: string): RecordedCall[] =>
    calls.filter((call) => call.recorder === recorder && call.name === name);
  const tellEnd = (text: Text): StoryEvent => ({ time: sim.now, process: "informer", text });

  const contradicted = recorders.find(({ problem }) => problem !== undefined);
  if (contradicted?.problemPod !== undefined) {
    const name = contradicted.problemPod;
    const heard = listCalls(contradicted, name);
    const wrong = heard.findIndex(({ isAfterProblem }) => isAfterProblem);
    const { what } = heard[wrong]!;
    const text = {
      en: `The handler gets the call "${what}", which does not follow from its earlier calls`,
      zh: `处理函数收到通知“${what}”，与它之前收到的对不上`,
    };
    return [...tellPod(events, name, heard.slice(0, wrong), what), tellEnd(text)];
  }

  const copies = [
    { en: "the store", zh: "本地缓存", pods: subject.getIndexer().list(), recorder: undefined },
    ...recorders.map((recorder) => {
      return { en: "the handler", zh: "处理函数", pods: [...recorder.pods.values()], recorder };
    }),
  ];
  for (const { en, zh, pods, recorder } of copies) {
    for (const name of names) {
      const copy = pods.find((pod) => nameOf(pod) === name);
      const stored = storage.pods().find((pod) => nameOf(pod) === name);
      if (show(copy) === show(stored)) continue;
      const text = {
        en: `In the end, ${en} has ${copy ? show(copy) : `no pod ${name}`}, but the server has ${stored ? show(stored) : `no pod ${name}`}`,
        zh: `最后，${zh}${copy ? `有 ${show(copy)}` : `没有 Pod ${name}`}，服务端却${stored ? `有 ${show(stored)}` : `没有 Pod ${name}`}`,
      };
      return [...tellPod(events, name, listCalls(recorder, name)), tellEnd(text)];
    }
  }
  return [];
}

function write(
  { storage, serverProcess }: Pick<Scene<Subject>, "storage" | "serverProcess">,
  sim: Simulation,
  compacts: boolean,
  mayAddFault: MayAddFault,
): void {
  const name = sim.random.pick(names);
  const what = sim.random.int(0, 9);
  if (!storage.has(name)) storage.create(name);
  else if (what < 5) storage.update(name);
  else storage.delete(name);
  if (compacts && what === 9 && mayAddFault(compaction)) storage.compact();
  if (what === 8 && mayAddFault(disconnect)) serverProcess.component?.disconnect();
  if (what === 7) serverProcess.component?.bookmark();
  serverProcess.observe();
}
