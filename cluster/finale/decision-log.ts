import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { raftIds, type Module } from "@/cluster/live/linker/link";
import { moduleId } from "@/cluster/live/linker/module-id";
import type { ProbeContext, Probes } from "@/cluster/session/demonstration/probe";
import { toModuleId } from "@/lib/contract/module-ids";
import { partOf, type FinaleOutline, type Part } from "./outline";
import type { Decision } from "./protocol";
import type { Supervisor } from "./supervisor";

export interface LoggedDecision extends Decision {
  readonly part: string;
  readonly time: number;
  readonly process: string;
  readonly tag: string | undefined;
}

interface Context extends Omit<ProbeContext, "report" | "loadFile"> {
  readonly outline: FinaleOutline;
  readonly probes: Probes;
}

/** Collects the decisions of a finale's parts, with the same probes that the demonstrations use. */
export class DecisionLog {
  readonly entries: LoggedDecision[] = [];
  /** A copy of the kit with a probe on each part's files. The probes watch both the student's code and the reference. */
  readonly kit: ClusterBundle;
  readonly #supervisor: Supervisor;
  readonly #context: Context;

  constructor(bundle: ClusterBundle, supervisor: Supervisor, context: Context) {
    this.#supervisor = supervisor;
    this.#context = context;
    const table = { ...bundle.table };
    for (const name of Object.keys(context.probes)) {
      const [lab = "", file = ""] = name.split("/");
      const part = partOf(context.outline, lab);
      if (!part) continue;
      const id = moduleId(lab, toModuleId(file));
      table[id] = { ...table[id]!, onLoad: this.#attachProbe(part, lab, file) };
    }
    this.kit = { ...bundle, table };
  }

  #attachProbe(part: Part, lab: string, file: string): NonNullable<Module["onLoad"]> {
    const { now, process, probes, followsInformer } = this.#context;
    const isListed = part.files[lab]!.includes(file);
    return (exports, replacement, load, entry) => {
      // The Raft log has its own copy of the reference's election, which must not count.
      if (entry === raftIds.log && lab !== "raft-log") return;
      probes[`${lab}/${file}`]!.attach?.(exports, {
        now,
        process,
        followsInformer,
        loadFile: (name) => load(moduleId(lab, name)),
        report: ({ call, en, zh, isYes, violation, tag, stack }) => {
          // The decisions of a part's other files are shown only if they break a rule.
          if (!isListed && !violation) return;
          const own = replacement && this.#supervisor.findFunction(lab, file, call);
          const at = stack && this.#supervisor.findLine(stack);
          const exact = at?.lab === lab && at.file === file ? at : undefined;
          const decision = {
            lab,
            file,
            call,
            isOwn: replacement !== undefined,
            ...own,
            ...exact,
            isYes,
            violation,
            text: { en, zh },
          };
          this.entries.push({ ...decision, tag, part: part.id, time: now(), process: process() });
        },
      });
    };
  }
}
