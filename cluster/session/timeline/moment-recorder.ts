/** Notes how a run looked at each moment. It only reads the cluster, so it has no effect on the run. */
import type { Pod } from "@reconcile/api";
import type { Incident, Sample } from "../incident-data";
import { measuredTraffic } from "@/cluster/missions/measured-traffic";
import type { Output, Session } from "../session";
import { shownPod, snapshotOf } from "@/cluster/live/snapshot";
import type { RecordedSession } from "../recording";
import type { Moment, TimelineUpdate } from "./history";

/** In virtual ms. */
const shortestPeriod = 1_000;
/** A snapshot costs more in a large cluster, so the period grows by a second for so many pods and nodes. */
const objectsPerPeriod = 200;

const stateOf = (pod: Pod): string => shownPod(pod).state;

export class MomentRecorder {
  readonly #recorded: RecordedSession;
  readonly #session: Session;
  readonly #incident: () => Incident | undefined;
  #moments: Moment[] = [];
  #output: Output[] = [];
  #printed = 0;
  #period = shortestPeriod;
  /** The next moment is due when this text changes. */
  #key: string | undefined;
  #traffic: Sample = { good: 0, bad: 0 };
  #countedOutcomes = 0;
  #reportedInput: unknown = "none";

  constructor(recorded: RecordedSession, incident: () => Incident | undefined = () => undefined) {
    this.#recorded = recorded;
    this.#session = recorded.session;
    this.#incident = incident;
  }

  /** Call it at least once in a virtual second. After a mission has ended, only commands add moments. */
  observe(): void {
    const { attempt, live, isBooting, isBusy } = this.#session;
    this.#collectOutput();
    if (isBooting) return;
    const verdict = attempt?.grade.verdict ?? "open";
    const step = verdict === "open" || isBusy ? Math.floor(live.sim.now / this.#period) : "over";
    const key = `${step} ${verdict} ${isBusy || this.#printed}`;
    if (key !== this.#key) this.mark();
    this.#key = key;
  }

  /** Notes this very moment. Call it before each input, so that a branch can replace that input. */
  mark(): void {
    const { attempt, live, isBooting, isBusy } = this.#session;
    this.#collectOutput();
    this.#key = undefined;
    if (isBooting) return;
    const snapshot = snapshotOf(live);
    const { pods, nodes } = snapshot.totals;
    this.#period = shortestPeriod * Math.ceil((1 + pods + nodes) / objectsPerPeriod);
    const states = live.stored.map("pods", stateOf).filter((state) => state !== "ending");
    const ready = states.filter((state) => state === "ready").length;
    this.#moments.push({
      at: live.sim.now,
      inputs: this.#recorded.recording.inputs.length,
      printed: this.#printed,
      isBusy,
      prompt: this.#session.prompt,
      snapshot,
      grade: attempt?.grade,
      incident: this.#incident(),
      pods: { good: ready, bad: states.length - ready },
      traffic: this.#countTraffic(),
    });
  }

  /** Takes the place of the session's `takeOutput`. */
  takeNews(): TimelineUpdate {
    this.#collectOutput();
    const { recording } = this.#recorded;
    const last = recording.inputs.at(-1);
    const hasNewInput = last !== this.#reportedInput;
    this.#reportedInput = last;
    return {
      moments: this.#moments.splice(0),
      output: this.#output.splice(0),
      ...(hasNewInput && { recording }),
    };
  }

  #collectOutput(): void {
    for (const one of this.#session.takeOutput()) {
      this.#output.push(one);
      this.#printed += one.text.length;
    }
  }

  #countTraffic(): Moment["traffic"] {
    const { attempt } = this.#session;
    if (!attempt) return undefined;
    const { measure, names } = measuredTraffic(attempt.mission);
    if (measure === "pods") return undefined;
    const { outcomes } = attempt.visitors;
    let { good, bad } = this.#traffic;
    for (const { name, isOk } of outcomes.slice(this.#countedOutcomes)) {
      if (!names.includes(name)) continue;
      if (isOk) good++;
      else bad++;
    }
    this.#countedOutcomes = outcomes.length;
    this.#traffic = { good, bad };
    return { measure, good, bad };
  }
}
