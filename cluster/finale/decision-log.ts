import type { Kit } from "@/cluster/live/linker/kit";
import { raftIds, type Module } from "@/cluster/live/linker/link";
import { moduleId } from "@/cluster/live/linker/module-id";
import type { ProbeContext } from "@/cluster/session/demonstration/probe";
import { probes } from "@/cluster/session/demonstration/probes";
import { toModuleId } from "@/lib/contract/module-ids";
import { partOf, type Part, type PartId } from "./components/outline";
import type { Decision } from "./protocol";
import type { Supervisor } from "./supervisor";

export interface LoggedDecision extends Decision {
  readonly part: PartId;
  readonly time: number;
  readonly process: string;
  readonly tag: string | undefined;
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
    for (const name of Object.keys(probes)) {
      const [lab = "", file = ""] = name.split("/");
      const part = partOf(lab);
      if (!part) continue;
      const id = moduleId(lab, toModuleId(file));
      table[id] = { ...table[id]!, onLoad: this.#attachProbe(part, lab, file) };
    }
    this.kit = { ...kit, table };
  }

  #attachProbe(part: Part, lab: string, file: string): NonNullable<Module["onLoad"]> {
    const { now, process } = this.#context;
    const isListed = part.files[lab]!.includes(file);
    return (exports, replacement, load, entry) => {
      // The Raft log has its own copy of the reference's election, which must not count.
      if (entry === raftIds.log && lab !== "raft-log") return;
      probes[`${lab}/${file}`]!.attach?.(exports, {
        ...this.#context,
        loadFile: (name) => load(moduleId(lab, name)),
        report: ({ call, en, zh, isYes, violation, tag }) => {
          // The decisions of a part's other files are shown only if they break a rule.
          if (!isListed && !violation) return;
          const own = replacement && this.#supervisor.findFunction(lab, file, call);
          const decision = { lab, file, call, ...own, isYes, violation, text: { en, zh } };
          this.entries.push({ ...decision, tag, part: part.id, time: now(), process: process() });
        },
      });
    };
  }
}

/** Whether a decision takes a write toward its commit. */
export const isReplication = ({ lab, call, isYes }: Decision): boolean =>
  lab === "raft-log" && !(call === "maybeCommit" && !isYes);
