import type { HttpRequest, HttpResponse } from "@reconcile/api";
import { addOns, type AttachedAddOn } from "@/cluster/finale/add-ons";
import type { Replacements } from "@/cluster/live/linker/link";
import type { Output, Session } from "@/cluster/session/session";
import type { Disclosure } from "@/cluster/tools/why/disclosure";
import { ClientClock } from "@/cluster/session/client-clock";
import { sendFromRealClient } from "@/cluster/session/real-client";
import { RecordedSession, type Stage } from "@/cluster/session/recording";
import { MomentRecorder } from "@/cluster/session/timeline/moment-recorder";
import { extendHistory, noPast, type TimelineHistory } from "@/cluster/session/timeline/history";
import type { Input, RunSetup, Recording } from "@/lib/contract/recording";

export interface LocalStage extends Stage {
  /** Whether `why` works in a run that starts now. By default, it doesn't in a mission. */
  readonly disclosure?: () => Disclosure;
}

/** A real client's request that changes something. A recording holds only the terminal's inputs. */
export interface Write {
  readonly at: number;
  readonly request: HttpRequest;
}

/** A run remembers its clients' writes up to this many characters. */
const maxWrittenCharacters = 50_000_000;
/** In virtual ms. */
const replayStep = 1_000;

/** One cluster of `npm run cluster`, with everything that is needed to replay it. */
export class LocalRun {
  readonly session: Session;
  readonly writes: Write[] = [];
  past: TimelineHistory = noPast;
  /** The virtual time of the first write that was not remembered. */
  forgetsFrom = Infinity;
  readonly #recorded: RecordedSession;
  readonly #addOns: readonly AttachedAddOn[];
  readonly #moments: MomentRecorder;
  readonly #clock = new ClientClock(() => this.session.live.sim.now, Date.now);
  /** Each function ends a request or a watch that is under way. */
  readonly #cancelOpenRequests = new Set<() => void>();
  #writtenCharacters = 0;

  constructor(stage: LocalStage, opening: RunSetup, studentParts: Replacements) {
    this.#recorded = new RecordedSession(stage, opening, studentParts);
    this.session = this.#recorded.session;
    this.session.disclosure = stage.disclosure?.() ?? this.session.disclosure;
    this.#addOns = addOns.map((addOn) => addOn.attach(this.session, stage.kit));
    for (const addOn of this.#addOns) addOn.use(studentParts);
    this.#moments = new MomentRecorder(this.#recorded);
  }

  /** Restarts what runs a changed part, and returns the names of those processes. */
  switchParts(studentParts: Replacements): string[] {
    return [
      ...this.session.live.switchParts(studentParts),
      ...this.#addOns.flatMap((addOn) => addOn.use(studentParts)),
    ];
  }

  async apply(input: Input): Promise<void> {
    this.#moments.mark();
    await this.#recorded.apply(input);
  }

  /**
   * Lets time pass, and returns the terminal's output.
   * @param slice after this many real ms it returns from a skip, which the next tick continues
   */
  async tick(ms: number, slice = Infinity): Promise<readonly Output[]> {
    const end = performance.now() + slice;
    await this.session.tick(ms, () => {
      this.#moments.observe();
      return !this.session.isUrgent || performance.now() < end;
    });
    this.#moments.observe();
    return this.#takeNews();
  }

  /** Repeats a recording and some writes at their times, and returns the terminal's output. */
  async replay(
    { inputs, end }: Recording,
    writes: readonly Write[] = [],
  ): Promise<readonly Output[]> {
    const { sim } = this.session.live;
    const events = [...inputs, ...writes.filter(({ at }) => at < end)].sort((a, b) => a.at - b.at);
    for (const event of [...events, { at: end }]) {
      while (sim.now < event.at) {
        await sim.run({ until: Math.min(event.at, sim.now + replayStep) });
        this.#moments.observe();
      }
      if ("type" in event) await this.apply(event);
      // The client had its response in the original run, even if that was an error.
      else if ("request" in event) void this.#send(event.request).catch(() => {});
    }
    this.#moments.mark();
    return this.#takeNews();
  }

  roundTrip(request: HttpRequest): Promise<HttpResponse> {
    return this.#send(request, this.#clock);
  }

  #send(request: HttpRequest, clock?: ClientClock): Promise<HttpResponse> {
    const { live } = this.session;
    if (request.method !== "GET" && !/\/exec(\?|$)/.test(request.url)) {
      this.#writtenCharacters += JSON.stringify(request).length;
      // A branch repeats the write at another time of day, so it needs the cluster's own times.
      const write = { at: live.sim.now, request: clock?.translateRequest(request) ?? request };
      if (this.#writtenCharacters <= maxWrittenCharacters) this.writes.push(write);
      else this.forgetsFrom = Math.min(this.forgetsFrom, live.sim.now);
    }
    return new Promise((resolve, reject) => {
      const abandon = (): void => reject(new Error("the cluster has switched to another run"));
      this.#cancelOpenRequests.add(abandon);
      sendFromRealClient(this.session, request, clock)
        .then((response) => resolve(this.#trackStream(response)), reject)
        .finally(() => this.#cancelOpenRequests.delete(abandon));
    });
  }

  /** This run's clock is about to stop, so its clients have to connect again. */
  disconnect(): void {
    for (const end of this.#cancelOpenRequests) end();
    this.#cancelOpenRequests.clear();
  }

  #trackStream(response: HttpResponse): HttpResponse {
    const { body } = response;
    if (typeof body === "string") return response;
    let endRead = (_chunk: undefined): void => {};
    const close = (): void => {
      this.#cancelOpenRequests.delete(close);
      body.close();
      endRead(undefined);
    };
    this.#cancelOpenRequests.add(close);
    const read = (): Promise<string | undefined> =>
      new Promise((resolve, reject) => {
        endRead = resolve;
        body.read().then(resolve, reject);
      });
    return { ...response, body: { read, close } };
  }

  #takeNews(): readonly Output[] {
    const news = this.#moments.takeNews();
    this.past = extendHistory(this.past, news);
    return news.output;
  }
}
