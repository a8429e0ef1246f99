import { hasBug, labOfRevision, type Mission } from "@/lib/contract/mission";
import { getBehaviorVersion, oldBehaviorsOf } from "@/cluster/basics/old-behaviors";
import { variantOf } from "@/lib/contract/mission-variant";
import {
  type Input,
  type ComponentOverrides,
  longestReplay,
  type RunSetup,
  type Recording,
} from "@/lib/contract/recording";
import { actionsOf } from "@/lib/contract/saved-cluster";
import type { Replacements } from "@/cluster/live/linker/link";
import type { LiveOptions } from "@/cluster/live/live-cluster";
import { Session } from "./session";

export type Stage = Pick<
  LiveOptions,
  | "kit"
  | "drain"
  | "newSimulation"
  | "nodes"
  | "causes"
  | "tracesMessages"
  | "startAt"
  | "warnsOfReplacements"
> & {
  /** True by default. */
  readonly hasEditor?: boolean;
  readonly mission?: Mission | undefined;
};

/** A session that notes each input with its virtual time. */
export class RecordedSession {
  readonly session: Session;
  /** The student's compiled parts. The overrides pick from them. */
  own: Replacements;
  readonly #stage: Stage;
  readonly #opening: RunSetup;
  readonly #inputs: Recording["inputs"][number][] = [];
  #hadQueuedLines = false;
  #fileReads = 0;
  #lastChange = 0;

  constructor(stage: Stage, opening: RunSetup | Recording, own: Replacements) {
    const { seed, locale, lineup } = opening;
    const behaviorVersion = getBehaviorVersion(opening);
    this.own = own;
    this.#stage = stage;
    this.#opening = { seed, locale, lineup, behaviorVersion };
    this.session = new Session({
      warnsOfReplacements: !stage.mission,
      ...stage,
      seed,
      locale,
      oldBehaviors: oldBehaviorsOf(behaviorVersion),
      hasEditor: stage.hasEditor ?? true,
      mission: stage.mission && variantOf(stage.mission, seed),
      replacements: this.#replacementsOf(lineup),
    });
    this.session.onChange = () => this.#noteChange();
  }

  /** How many actions came before the cluster's last change. The later ones have only looked at it. */
  get lastChange(): number {
    return this.#lastChange;
  }

  get recording(): Recording {
    const { live, attempt } = this.session;
    // A replay finishes a review that has begun, so its time need not fit into the limit.
    const limit = Math.max(longestReplay * 60_000, attempt?.reviewer?.startedAt ?? Infinity);
    return {
      ...this.#opening,
      kitVersion: this.#stage.kit.version,
      missionVersion: this.#stage.mission?.version,
      inputs: [...this.#inputs],
      end: Math.min(live.sim.now, limit),
    };
  }

  apply(input: Input): Promise<void> {
    return this.#apply(input.type === "run" ? { ...input, isInteractive: true } : input);
  }

  async #apply(input: Input): Promise<void> {
    const { session } = this;
    const { sim } = session.live;
    // A tick can stop between two events of one instant, and a time alone couldn't name that place.
    await sim.run({ until: sim.now });
    this.#note({ ...input, at: sim.now });
    switch (input.type) {
      case "run":
        return session.run(input.lines, input.isFast, input.isInteractive ?? false);
      case "aside":
        return session.runAside(input.line);
      case "interrupt":
        return session.interrupt();
      case "save":
        for (const name of input.removed ?? []) session.shell.files.delete(name);
        for (const [name, text] of Object.entries(input.files)) session.shell.files.set(name, text);
        return;
      case "edit":
        return session.shell.closeEditor(input.text);
      case "switch":
        this.#noteChange();
        return session.switchParts(this.#replacementsOf(input.lineup), input.lineup.failedTests);
      case "diagnose":
        return session.attempt?.evidence?.diagnose(input);
    }
  }

  /**
   * Repeats a recording's inputs at their times, and stops at its end.
   * @param mayStop asked once each virtual second after the last input
   */
  async repeat(
    { inputs, end }: Recording,
    beforeInput = () => {},
    mayStop?: () => boolean,
  ): Promise<void> {
    const { sim } = this.session.live;
    for (const input of inputs) {
      await sim.run({ until: Math.min(input.at, end) });
      beforeInput();
      await this.#apply(input);
    }
    if (mayStop) {
      for (let until = sim.now + 1_000; until < end; until += 1_000) {
        await sim.run({ until });
        if (mayStop()) return;
      }
    }
    await sim.run({ until: end });
  }

  #noteChange(): void {
    this.#lastChange = actionsOf({ inputs: this.#inputs }).length;
  }

  /** The editor saves at each keystroke. Only the last text counts, unless a command may have read an earlier one. */
  #note(input: Recording["inputs"][number]): void {
    const last = this.#inputs.at(-1);
    const { fileReads } = this.session.shell;
    const isUnread = !this.#hadQueuedLines && fileReads === this.#fileReads;
    this.#fileReads = fileReads;
    if (input.type === "save" && last?.type === "save" && isUnread && !input.removed)
      this.#inputs.splice(-1, 1, { ...last, ...input, files: { ...last.files, ...input.files } });
    else this.#inputs.push(input);
    this.#hadQueuedLines = this.session.hasQueuedLines;
  }

  #replacementsOf({ own, mistakes }: ComponentOverrides): Replacements {
    const { mission } = this.#stage;
    // There, the student's solution of a lab would replace the bug before they have found it.
    if (mission && hasBug(mission)) {
      return Object.fromEntries(
        own
          .filter((name) => name !== labOfRevision(name) && Object.hasOwn(this.own, name))
          .map((revision) => [
            labOfRevision(revision),
            this.own[revision]!.map((module) => ({ ...module, revision })),
          ]),
      );
    }
    return Object.fromEntries([
      ...own.map((lab) => [lab, this.own[lab] ?? []]),
      ...mistakes.map((lab) => [lab, this.#stage.kit.mistakes[lab] ?? []]),
    ]);
  }
}

/** A recording ends the moment its mission is passed. Another version of the cluster or the mission may get there later, and has so many virtual seconds more. */
const graceSeconds = 60;
/** A recording may end before its review does: it is older than the review, or the exam was over. In virtual seconds. */
const longestFixReview = 600;
const longestCommand = 120;

/** Whether more time would leave the result as it is. Only a missing line of evidence may still appear. */
const isDecided = ({ attempt }: Session): boolean =>
  attempt !== undefined &&
  attempt.grade.verdict !== "open" &&
  attempt.evidence?.judge() !== "unsupported";

/** Replays a recording for its result. It stops before the recording's end if that is decided. */
export async function replay(
  stage: Stage,
  recording: Recording,
  own: Replacements,
): Promise<Session> {
  // Before missions had versions, each of them came with the standard files.
  const mission =
    stage.mission && recording.missionVersion === undefined
      ? { ...stage.mission, standardFiles: true }
      : stage.mission;
  const replayed = new RecordedSession({ causes: false, ...stage, mission }, recording, own);
  const { sim } = replayed.session.live;
  await replayed.repeat(
    recording,
    () => replayed.session.takeOutput(),
    () => isDecided(replayed.session),
  );
  if (recording.kitVersion !== stage.kit.version || recording.missionVersion !== mission?.version) {
    for (
      let left = graceSeconds;
      left > 0 && replayed.session.attempt?.grade.verdict === "open";
      left--
    )
      await sim.run({ until: sim.now + 1_000 });
  }
  for (
    let waited = 0;
    waited < longestFixReview && replayed.session.attempt?.isUnderFixReview;
    waited++
  ) {
    // Nobody is there to stop a command that never ends, and the review waits for it.
    if (waited === longestCommand) replayed.session.interrupt();
    await sim.run({ until: sim.now + 1_000 });
  }
  return replayed.session;
}
