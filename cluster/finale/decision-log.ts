import type { Kit } from "@/cluster/live/linker/kit";
import { raftIds, type Module } from "@/cluster/live/linker/link";
import { moduleId } from "@/cluster/live/linker/module-id";
import type { ProbeContext } from "@/cluster/session/demonstration/probe";
import { probes } from "@/cluster/session/demonstration/probes";
import { toModuleId } from "@/lib/contract/module-ids";
import { parts, type PartId } from "./parts";
import type { Decision } from "./protocol";
import type { Supervisor } from "./supervisor";

export interface LoggedDecision extends Decision {
  readonly part: PartId;
  readonly time: number;
  readonly process: string;
}

type Context = Omit<ProbeContext, "report" | "loadFile">;

/** Collects the decisions of all five parts, with the same probes that the demonstrations use. */
export class DecisionLog {
  readonly entries: LoggedDecision[] = [];
  /** A copy of the kit with a probe on each part's files. The probes watch both the student's code and the reference. */
  readonly kit: Kit;
  readonly #supervisor: Supervisor;
  readonly #context: Context;

  constructor(kit: Kit, supervisor: Supervisor, context: Context) {
    this.#supervisor = supervisor;
    this.#context = context;
    const table = { ...kit.table };
    for (const { id: part, files } of parts)
      for (const [lab, names] of Object.entries(files))
        for (const file of names) {
          const id = moduleId(lab, toModuleId(file));
          table[id] = { ...table[id]!, onLoad: this.#attachProbe(part, lab, file) };
        }
    this.kit = { ...kit, table };
  }

  #attachProbe(part: PartId, lab: string, file: string): NonNullable<Module["onLoad"]> {
    const { now, process } = this.#context;
    return (exports, replacement, load, entry) => {
      // The Raft log has its own copy of the reference's election, which must not count.
      if (entry === raftIds.log && lab !== "raft-log") return;
      probes[`${lab}/${file}`]!.attach?.(exports, {
        ...this.#context,
        loadFile: (name) => load(moduleId(lab, name)),
        report: ({ call, en, zh, isYes }) => {
          const own = replacement && this.#supervisor.findFunction(lab, file, call);
          const decision = { lab, file, call, ...own, isYes, text: { en, zh } };
          this.entries.push({ ...decision, part, time: now(), process: process() });
        },
      });
    };
  }
}

/** Whether a decision takes a write toward its commit. */
export const isReplication = ({ lab, call, isYes }: Decision): boolean =>
  lab === "raft-log" && !(call === "maybeCommit" && !isYes);

/** The informer's queue reports a change only after `processDeltas` has handled it. This lists the cause first. */
export function inPipelineOrder(decisions: readonly LoggedDecision[]): LoggedDecision[] {
  const stageOf = ({ file }: Decision): number =>
    ["delta_fifo.ts", "process_deltas.ts"].indexOf(file);
  return decisions.toSorted((a, b) => stageOf(a) - stageOf(b));
}
