import type { Text } from "@/lib/contract/text";
import type { Capabilities, Entry, Json, Snapshot, StateMachine } from "@reconcile/api";
import type { Breach } from "./entry-story";

/** What of the logs is for certain: which entry was applied at each index, by whichever server came first. */
export type Agreed = Map<
  number,
  { readonly entry: string; readonly term: number; readonly by: string }
>;

/** Is told of a broken rule, and of the entry at which it was broken, if that entry's story explains it. */
export type Report = (problem: Text, breach?: Breach) => void;

/** A state machine that also watches how it is used: each entry once, in order, and the same entry as on every other server. */
export class WatchedMachine implements StateMachine {
  /** The last entry that was applied, or is contained in the snapshot that was restored. */
  applied = 0;
  readonly #machine: StateMachine;
  readonly #name: string;
  readonly #agreed: Agreed;
  readonly #report: Report;
  readonly #disk: Capabilities["disk"];

  constructor(
    machine: StateMachine,
    { name, disk }: Pick<Capabilities, "name" | "disk">,
    { agreed, report }: { agreed: Agreed; report: Report },
  ) {
    this.#machine = machine;
    this.#name = name;
    this.#disk = disk;
    this.#agreed = agreed;
    this.#report = report;
  }

  apply(entry: Entry): Json {
    const { applied } = this;
    const name = this.#name;
    const { index } = entry;

    if (index <= applied) {
      this.#report(
        {
          en: `${name} applies entry ${index}, although its state machine has already applied everything up to entry ${applied}.`,
          zh: `${name} 又应用了第 ${index} 条，而它的状态机早已应用到第 ${applied} 条。`,
        },
        {
          server: name,
          index,
          isOfMachine: true,
          mistake: {
            en: `${name} applies entry ${index} again`,
            zh: `${name} 再次应用第 ${index} 条`,
          },
        },
      );
    } else if (index > applied + 1) {
      this.#report(this.#explainGap(index), {
        server: name,
        index: applied + 1,
        isOfMachine: true,
        mistake: {
          en: `${name} skips entry ${applied + 1}, and applies entry ${index}`,
          zh: `${name} 跳过第 ${applied + 1} 条，应用了第 ${index} 条`,
        },
      });
    }

    const text = JSON.stringify([entry.term, entry.command]);
    const before = this.#agreed.get(index);
    if (before === undefined) this.#agreed.set(index, { entry: text, term: entry.term, by: name });
    else if (before.entry !== text && before.term === entry.term) {
      // An entry's story follows its terms, so it would not show where the command changed.
      const [, earlier] = JSON.parse(before.entry) as [number, Json];
      const [first, second] = [earlier, entry.command].map((command) => JSON.stringify(command));
      this.#report({
        en: `${before.by} and ${name} applied different commands as entry ${index} from term ${entry.term}. A leader creates one entry for each index in its term, and it must be sent, stored and applied unchanged. ${before.by} applied \`${first}\`, and ${name} applied \`${second}\`.`,
        zh: `同样是任期 ${entry.term} 的第 ${index} 条，${before.by} 和 ${name} 应用的命令却不同。Leader 在一个任期内为每个索引只创建一个条目，它在发送、存储和应用时都不能改变。${before.by} 应用的是 \`${first}\`，${name} 应用的是 \`${second}\`。`,
      });
    } else if (before.entry !== text) {
      this.#report(
        {
          en: `${name} applies a different entry at index ${index} than ${before.by} did before. The state machines now differ, which must never happen.`,
          zh: `${name} 在索引 ${index} 处应用的条目与 ${before.by} 先前应用的不同。各台服务器的状态机必须始终一致。`,
        },
        {
          server: name,
          index,
          firstAppliedBy: before.by,
          mistake: {
            en: `${name} applies entry ${index} from term ${entry.term}. ${before.by} had applied one from term ${before.term}`,
            zh: `${name} 应用任期 ${entry.term} 的第 ${index} 条，而 ${before.by} 先前应用的来自任期 ${before.term}`,
          },
        },
      );
    }

    this.applied = index;
    return this.#machine.apply(entry);
  }

  #explainGap(index: number): Text {
    const { applied } = this;
    const name = this.#name;
    const saved = (this.#disk.read("snapshot") as Snapshot | undefined)?.lastIncludedIndex ?? 0;
    if (saved > applied) {
      return {
        en: `${name} applies entry ${index}, but its state machine is still at entry ${applied}. ${name} has a snapshot through entry ${saved}, and its state machine was not restored from it.`,
        zh: `${name} 应用第 ${index} 条时，它的状态机只应用到第 ${applied} 条。${name} 有截至第 ${saved} 条的快照，状态机却没有从中恢复。`,
      };
    }
    return {
      en: `${name} applies entry ${index} right after entry ${applied}. The entries in between have been skipped.`,
      zh: `${name} 应用完第 ${applied} 条，就直接应用第 ${index} 条，漏掉了中间的条目。`,
    };
  }

  snapshot(): Json {
    return { applied: this.applied, state: this.#machine.snapshot() };
  }

  restore(data: Json): void {
    const { applied, state } = data as { applied: number; state: Json };
    if (applied < this.applied) {
      this.#report(
        {
          en: `${this.#name} rolled back its state. It had applied everything up to entry ${this.applied}, then installed a snapshot that ends at entry ${applied}.`,
          zh: `${this.#name} 的状态回退了：它已应用到第 ${this.applied} 条，却安装了截至第 ${applied} 条的快照。`,
        },
        {
          server: this.#name,
          index: this.applied,
          isOfMachine: true,
          mistake: {
            en: `${this.#name} installs a snapshot that ends at entry ${applied}`,
            zh: `${this.#name} 安装了截至第 ${applied} 条的快照`,
          },
        },
      );
    }
    this.applied = applied;
    this.#machine.restore(state);
  }
}
