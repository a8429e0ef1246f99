import type {
  Etcd,
  HttpRequest,
  HttpResponse,
  KubernetesObject,
  RoundTripper,
  TxnRequest,
} from "@reconcile/api";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import type { Caller, Probe, SchedulingAttempt } from "@/cluster/basics/client/probe";
import { credentialsOf } from "@/cluster/basics/protocols/client";
import { isIPv4 } from "@/cluster/basics/protocols/dns";
import type { Replacements } from "../linker/link";
import type { ClusterParts } from "@/cluster/kubernetes/processes/parts";
import { messageOf } from "@/lib/contract/message-of";
import { targetOf, versionsIn, versionsStoredBy } from "./attribution";
import type { Exchange, InjectedFault, Moment, Origin, PodRequest, Request, Visit } from "./facts";
import { hasFailed } from "./facts";
import { Ledger, type LedgerLimits } from "./ledger";
import { Tasks } from "./tasks";

const keptNotes = 30;
const keptRequests = 200;
const keptPodRequests = 100;
const keptFaults = 500;
const keptStacks = 1_000;
const longestText = 2_000;
/** For this many ms, a pod's request that succeeds does not hide an earlier failure. */
const failureKeptFor = 30_000;
const registry = "/registry/";
const noResource = { resource: "", namespace: "", name: "", subresource: "" };

/** A student's part may return anything. Recording must then lose a fact, and not crash the part. */
function ignoringErrors(record: () => void): void {
  try {
    record();
  } catch {
    // `why` reports what is missing as unknown.
  }
}

/**
 * Records what `why` needs while the cluster runs. It sends no message, sets no timer and draws no
 * random number.
 *
 * It is always on, because the requests of real clients cannot be replayed later.
 */
export class CauseRecorder {
  readonly ledger: Ledger;
  /** The latest outcome of each command, and of each URL from each sender. The newest is last. */
  readonly requests = new Map<string, Exchange | Visit>();
  /** The latest refused write of each process that has no object to keep it, such as a lease's renewal. */
  readonly refusals = new Map<string, Exchange>();
  readonly faults: InjectedFault[] = [];
  /** The latest requests of pods that began with a DNS lookup. The newest is last. */
  readonly lookups: PodRequest[] = [];
  /** The latest lists that pods received from the API server. Failed requests share the array. */
  lists: readonly PodRequest[] = [];
  readonly #now: () => number;
  readonly #tasks: Tasks;
  /** Most writes come from a few places, so they share their stack's text. */
  readonly #stacks = new Map<string, string>();

  /** @param now virtual ms since the cluster started */
  constructor(now: () => number, limits?: LedgerLimits) {
    this.#now = now;
    this.ledger = new Ledger(limits);
    this.#tasks = new Tasks(this.ledger);
  }

  get moment(): Moment {
    return { time: this.#now(), revision: this.ledger.revision };
  }

  /** The same parts, reporting to this recorder. @param replacements those that the parts were linked with */
  attach(parts: ClusterParts, replacements: Replacements): ClusterParts {
    const probe: Probe = {
      reconcile: (clock, controller) => this.#tasks.begin(clock, controller, this.moment),
      request: (caller, isWrite, roundTripper) =>
        isWrite
          ? this.#recordWrites(caller, roundTripper, new Error(), replacements)
          : this.#recordReads(roundTripper),
      ownWrite: (result) => this.#noteOwnWrite(result),
      scheduled: (attempt) => this.#noteScheduling(attempt),
    };
    return {
      ...parts,
      probe,
      etcd: (config) => this.#followStore(parts.etcd(config)),
      informer: (options) => {
        const informer = parts.informer(options);
        ignoringErrors(() => this.#tasks.follow(options.clock, informer as never));
        return informer;
      },
      eventRecorder: (client, clock, component) => {
        const record = parts.eventRecorder(client, clock, component);
        return (...event) => {
          ignoringErrors(() => this.#noteEvent(component, ...event));
          record(...event);
        };
      },
    };
  }

  /** Wraps a round tripper so that it records each write. @param callSite an error whose stack shows the caller */
  #recordWrites(
    caller: Caller,
    roundTripper: RoundTripper,
    callSite: Error,
    replacements: Replacements,
  ): RoundTripper {
    const tasks = this.#tasks;
    const candidates = tasks.candidates(caller);
    return (http) => {
      const response = roundTripper(http);
      ignoringErrors(() => {
        const target = targetOf(http.url);
        if (!target || target.resource === "events") return;
        const { process, controller, clock } = caller;
        const task = tasks.choose(candidates, target, http.body);
        const isLease = target.resource.endsWith("/leases");
        const cached = task || isLease ? undefined : tasks.cachedVersion(clock, target);
        const stack =
          isLease && target.namespace === "kube-node-lease" ? "" : this.#stackOf(callSite);
        const sender = { process, controller, task, cached, stack, replacements };
        this.#observeResponse(
          { ...this.moment, ...sender, method: http.method, target },
          http,
          response,
        );
      });
      return response;
    };
  }

  /** Follows a request of the terminal or of a real client. */
  noteCommand(origin: Origin, http: HttpRequest, response: Promise<HttpResponse>): void {
    const target = targetOf(http.url) ?? noResource;
    const { method, url } = http;
    const request = { ...this.moment, process: "kubectl", origin, method, url, target };
    this.#observeResponse(request, http, response);
  }

  noteVisit(visit: Omit<Visit, keyof Moment>): void {
    const { target, reply, from = "" } = visit;
    const { moment } = this;
    const bytes = reply.failure ? 0 : reply.body.length;
    const sent = { time: moment.time, from, target, bytes };
    const isForApi = credentialsOf(target) !== undefined;
    if (isForApi && !reply.failure && reply.status === 200 && targetOf(target.path)?.name === "")
      this.lists = [...this.lists.slice(1 - keptPodRequests), sent];
    if (from && !isIPv4(target.host) && this.lookups.push(sent) > keptPodRequests)
      this.lookups.shift();
    const key = `${target.host}:${target.port}${target.path} ${from}`;
    const earlier =
      from && !hasFailed(visit) ? (this.requests.get(key) as Visit | undefined) : undefined;
    const failure = earlier && (hasFailed(earlier) ? earlier : earlier.lastFailure);
    this.#remember(key, {
      ...moment,
      ...visit,
      lists: isForApi ? this.lists : undefined,
      lastFailure: failure && moment.time - failure.time < failureKeptFor ? failure : undefined,
    });
  }

  /** Returns the function to call when the fault ends. */
  noteFault(fault: Omit<InjectedFault, "time">): () => void {
    const noted: InjectedFault = { ...fault, time: this.#now() };
    if (this.faults.push(noted) > keptFaults) this.faults.shift();
    return () => void (noted.endedAt = this.#now());
  }

  #noteOwnWrite(result: Promise<KubernetesObject>): void {
    const { moment, ledger } = this;
    const claim = ({ metadata }: KubernetesObject) => {
      const version = ledger.version(metadata?.resourceVersion);
      if (!version || version.revision <= moment.revision) return;
      const { resource, namespace, name } = version.tracked;
      const target = { resource, namespace, name, subresource: "" };
      version.requests.push({ ...moment, process: "apiserver", method: "PUT", target });
    };
    result.then(claim).catch(() => {});
  }

  #noteScheduling({ pod, ...attempt }: SchedulingAttempt): void {
    const tracked = this.ledger.withUid(pod?.metadata?.uid);
    const podVersion = Number(pod?.metadata?.resourceVersion);
    if (tracked) tracked.decision = { ...this.moment, ...attempt, podVersion };
  }

  /** Each member of etcd applies every write, and again after a restart. The first time counts. */
  #followStore(store: Etcd): Etcd {
    const { ledger } = this;
    const txn = store.txn.bind(store);
    Reflect.set(store, "txn", (request: TxnRequest) => {
      const response = txn(request);
      ignoringErrors(() => {
        const { revision } = response.header;
        if (revision <= ledger.revision) return;
        ledger.revision = revision;
        for (const op of (response.succeeded ? request.success : request.failure) ?? []) {
          const put = "requestPut" in op ? op.requestPut : undefined;
          const key = "requestDeleteRange" in op ? op.requestDeleteRange?.key : put?.key;
          if (key?.startsWith(registry))
            ledger.add(revision, this.#now(), key.slice(registry.length), put?.value);
        }
      });
      return response;
    });
    return store;
  }

  #recordReads(roundTripper: RoundTripper): RoundTripper {
    const task = this.#tasks.current;
    if (!task) return roundTripper;
    return (http) => {
      const response = roundTripper(http);
      const note = ({ body }: HttpResponse) => {
        const [read] = typeof body === "string" ? versionsIn(this.ledger, body) : [];
        if (read) task.reads.push(read.revision);
      };
      response.then(note).catch(() => {});
      return response;
    };
  }

  /** Records a request's outcome when its response arrives. The caller keeps its own promise, so its timing does not change. */
  #observeResponse(request: Request, http: HttpRequest, response: Promise<HttpResponse>): void {
    const end = (status: number | undefined, text: string, headers: HttpResponse["headers"]) => {
      const isOk = status !== undefined && status < 400;
      if (isOk && request.method !== "GET") {
        for (const version of versionsStoredBy(this.ledger, request, text)) {
          version.requests.push(request);
          request.task?.writes.push(version.revision);
        }
      }
      this.#noteOutcome({
        request,
        status,
        endedAt: this.#now(),
        error: isOk ? undefined : text.slice(0, longestText),
        body: isOk ? undefined : http.body?.slice(0, 2 * longestText),
        user: http.headers["impersonate-user"],
        groups: http.headers["impersonate-group"],
        flowSchemaUid: headers["x-kubernetes-pf-flowschema-uid"],
        priorityLevelUid: headers["x-kubernetes-pf-prioritylevel-uid"],
        lists: this.lists,
      });
    };
    response
      .then(
        ({ status, body, headers }) => end(status, typeof body === "string" ? body : "", headers),
        (error: unknown) => end(undefined, messageOf(error), {}),
      )
      .catch(() => {});
  }

  #noteOutcome(exchange: Exchange): void {
    const { origin, task, process, target, method } = exchange.request;
    const isOk = exchange.error === undefined;
    if (origin) {
      const key = `${origin.actor} ${origin.command}`;
      const earlier = this.requests.get(key);
      const failed = earlier && "request" in earlier && earlier.error !== undefined && earlier;
      // A command sends several requests. Its failure stays, unless the command recovers from it.
      const isSameRun = failed && failed.request.origin === origin && failed.status !== 404;
      const isRetry = failed && JSON.stringify(failed.request.target) === JSON.stringify(target);
      const recovers = isRetry && failed.request.method === method;
      if (!isOk || !isSameRun || recovers) this.#remember(key, exchange);
      return;
    }
    const subject = this.ledger.version(task?.subject)?.tracked;
    if (!subject && isOk) this.refusals.delete(`${process} ${target.resource}`);
    else if (!subject) this.refusals.set(`${process} ${target.resource}`, exchange);
    // A conflict only makes a controller try again.
    else if (!isOk && exchange.status !== 409 && exchange.status !== 404)
      subject.refusal = exchange;
    else if (isOk && subject.refusal?.request.target.resource === target.resource) {
      const { request } = subject.refusal;
      if (request.method === method && request.task !== task) subject.refusal = undefined;
    }
  }

  #remember(key: string, outcome: Exchange | Visit): void {
    this.requests.delete(key);
    this.requests.set(key, outcome);
    if (this.requests.size > keptRequests) this.requests.delete(this.requests.keys().next().value!);
  }

  #noteEvent(component: string, ...[object, type, reason, text]: Parameters<RecordEvent>): void {
    const tracked = this.ledger.withUid(object.metadata?.uid);
    if (!tracked) return;
    const notes = (tracked.notes ??= []);
    const message = text.slice(0, longestText);
    const sameNote = notes.find((one) => one.reason === reason && one.message === message);
    const { moment } = this;
    if (sameNote)
      return void Object.assign(sameNote, { lastTime: moment.time, count: sameNote.count + 1 });
    const note = { component, isWarning: type === "Warning", reason, message };
    if (notes.push({ ...moment, ...note, lastTime: moment.time, count: 1 }) > keptNotes)
      notes.shift();
  }

  #stackOf({ stack = "" }: Error): string {
    if (this.#stacks.size > keptStacks) this.#stacks.clear();
    if (!this.#stacks.has(stack)) this.#stacks.set(stack, stack);
    return this.#stacks.get(stack)!;
  }
}
