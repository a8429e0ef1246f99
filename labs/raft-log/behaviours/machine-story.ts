/** This story follows one server's state machine through its snapshots and restarts. */
import type { Text } from "@/lib/contract/text";
import type { StoryEvent, TraceEvent } from "@/lib/sim";
import type { Breach, ServerState } from "./entry-story";

type Events = readonly TraceEvent[];
type Line = TraceEvent & { readonly text: Text };
type Change = Line & { readonly isRestore?: boolean };

/** How many lines may come before the breach. */
const room = 4;

/** Tells how a state machine came to skip or repeat an entry, or to roll back. */
export function tellMachine(events: Events, breach: Breach, now: number): StoryEvent[] {
  const { server, mistake } = breach;
  const lines = listMachineChanges(events, server, now);
  const restart = lines.findLastIndex(({ kind }) => kind === "restart");
  // A restart empties the state machine, so nothing before it matters.
  const life = lines.slice(Math.max(0, restart));
  return [...life.slice(-room), { time: now, process: server, text: mistake }];
}

/** The last time that a server's state machine had to come from a snapshot. */
export function tellLastRestore(events: Events, server: string): Line | undefined {
  return listMachineChanges(events, server).findLast(({ isRestore }) => isRestore);
}

/** The snapshot that this event delivers, if it delivers one. */
export function tellSnapshot(event: TraceEvent | undefined): Line | undefined {
  if (event?.kind !== "deliver") return undefined;
  const { from, message } = event.detail as {
    readonly from: string;
    readonly message: { readonly type?: string; readonly lastIncludedIndex?: number };
  };
  if (message.type !== "InstallSnapshot") return undefined;

  const text = {
    en: `${event.process} gets a snapshot through entry ${message.lastIncludedIndex} from ${from}`,
    zh: `${event.process} 收到 ${from} 发来的快照，截至第 ${message.lastIncludedIndex} 条`,
  };
  return { ...event, text };
}

/** @param end the time of the breach, whose own step has the story's last line */
function listMachineChanges(events: Events, server: string, end = Infinity): Change[] {
  const lines: Change[] = [];
  let before: ServerState | undefined;
  let restart: TraceEvent | undefined;

  for (const event of events.filter(({ process }) => process === server)) {
    if (event.kind === "restart") restart = event;
    if (event.kind !== "state") continue;

    const state = event.detail as unknown as ServerState;
    const snapshot = tellSnapshot(events[event.cause]);
    const hasMoved = state.lastApplied !== (before?.lastApplied ?? 0);
    if (restart) {
      lines.push({ ...restart, text: tellRestart(server, state), isRestore: state.snapshot > 0 });
    } else if (snapshot && (hasMoved || state.snapshot !== before?.snapshot)) {
      const text = {
        en: `${snapshot.text.en}. Its lastApplied is now ${state.lastApplied}`,
        zh: `${snapshot.text.zh}。此后它的 lastApplied 是 ${state.lastApplied}`,
      };
      lines.push({ ...snapshot, text, isRestore: true });
    } else if (hasMoved && event.time < end) {
      // Of several steps in a row, only the last says where the state machine is.
      if (lines.at(-1)?.kind === "state") lines.pop();
      lines.push({ ...event, text: tellApplied(server, state) });
    }
    restart = undefined;
    before = state;
  }
  return lines;
}

function tellRestart(server: string, { snapshot, lastApplied }: ServerState): Text {
  const en = snapshot > 0 ? `with a snapshot through entry ${snapshot}` : "without a snapshot";
  const zh = snapshot > 0 ? `带有截至第 ${snapshot} 条的快照` : "没有快照";
  return {
    en: `${server} restarts ${en}. Its lastApplied is ${lastApplied}`,
    zh: `${server} 重启，${zh}，lastApplied 是 ${lastApplied}`,
  };
}

function tellApplied(server: string, { lastApplied }: ServerState): Text {
  return {
    en: `${server}'s lastApplied moves to ${lastApplied}`,
    zh: `${server} 的 lastApplied 变为 ${lastApplied}`,
  };
}
