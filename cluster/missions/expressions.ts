import type * as Cel from "@marcbachmann/cel-js";
import { parseQuantity, type KubernetesObject, type Pod } from "@reconcile/api";
import { stringLiteral } from "@/cluster/kubernetes/apiserver/cel/string-literal";
import { timeFunctions, withOwnTimeFunctions } from "@/cluster/kubernetes/apiserver/cel/times";
import { toCel } from "@/cluster/kubernetes/apiserver/cel/values";
import type * as Linear from "@/cluster/kubernetes/apiserver/linear-regexp";
import { messageOf } from "@/lib/contract/message-of";
import { missionFunctions, missionVariables } from "@/lib/contract/mission";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { linearRegExpId, linkLibrary } from "@/cluster/live/linker/link";
import type { ActiveFault, Faults } from "../live/faults";
import type { StatsSource } from "@/cluster/kubernetes/node/kernel/kernel";
import type { ObjectFinder } from "./object-finder";
import type { Visitors } from "./visitors";

/** The sources from which a mission's expressions read the state of the cluster and of the attempt. */
export interface Evidence {
  readonly objects: ObjectFinder;
  readonly faults: Faults;
  readonly visitors: Visitors;
  /** Whole virtual seconds since the mission began. */
  elapsed(): number;
  /** The terminal's output since the previous goal was reached. */
  output(): string;
  /** Whether other code has been deployed in place of the mission's bug. */
  readonly edited: () => boolean;
  readonly isRunning: (process: string) => boolean;
  readonly statsOf: StatsSource;
  /** The variables of a container, by its node and its id in the runtime. */
  readonly envOf: (node: string, id: string) => ReadonlyMap<string, string> | undefined;
  /** The text of one of the student's files, or "" if it is missing. */
  readonly file: (name: string) => string;
}

/** One call of a mission's function. `result` is missing if the call failed. */
export interface FunctionCall {
  readonly name: string;
  readonly args: readonly unknown[];
  result?: unknown;
}

type Handlers = Record<(typeof missionFunctions)[number], (...args: never[]) => unknown>;

/** These map an object to its CEL value, and back. etcd's reader returns the same object until it changes. */
const celValues = new WeakMap<object, object>();
const originals = new WeakMap<object, object>();

function toCelValue(object: object): object {
  const value = celValues.get(object) ?? (toCel(object, {}, String) as object);
  celValues.set(object, value);
  originals.set(value, object);
  return value;
}

/** The Kubernetes object that a CEL value stands for, if it is a whole one. */
export const objectOf = (value: unknown): KubernetesObject | undefined =>
  originals.get(value as object);

function requireOriginal<T extends KubernetesObject>(value: object): T {
  const object = originals.get(value);
  if (!object) throw new Error("the argument is not a whole object");
  return object as T;
}

function handlersFor({
  objects,
  faults,
  visitors,
  edited,
  isRunning,
  file,
  statsOf,
  envOf,
}: Evidence): Handlers {
  const objectGetter = (method: "find" | "initial") => (type: string, name: string) => {
    const object = objects[method](type, name);
    if (!object) throw new Error(`${type} "${name}" not found`);
    return toCelValue(object);
  };
  const objectLister =
    (method: "list" | "pods" | "readyPods") => (typeOrSelector: string, namespace?: string) =>
      objects[method](typeOrSelector, namespace).map(toCelValue);

  return {
    "get(string, string): dyn": objectGetter("find"),
    "found(string, string): bool": (type: string, name: string) => !!objects.find(type, name),
    "initial(string, string): dyn": objectGetter("initial"),
    "objects(string): list": objectLister("list"),
    "objects(string, string): list": objectLister("list"),
    "pods(string): list": objectLister("pods"),
    "pods(string, string): list": objectLister("pods"),
    "readyPods(string): list": objectLister("readyPods"),
    "readyPods(string, string): list": objectLister("readyPods"),
    "condition(dyn, string): bool": (object: object, type: string) =>
      (requireOriginal<Pod>(object).status?.conditions ?? []).some(
        (one) => one.type === type && one.status === "True",
      ),
    "image(dyn): string": (pod: object) =>
      requireOriginal<Pod>(pod).spec?.containers[0]?.image ?? "",
    "restarts(dyn): int": (pod: object) =>
      (requireOriginal<Pod>(pod).status?.containerStatuses ?? []).reduce(
        (sum, { restartCount }) => sum + BigInt(restartCount),
        0n,
      ),
    "memory(dyn): double": (pod: object) =>
      statsOf(requireOriginal<Pod>(pod)).reduce((sum, { memory }) => sum + memory, 0),
    "env(dyn): map": (pod: object) => {
      const { spec, status } = requireOriginal<Pod>(pod);
      const name = spec?.containers[0]?.name;
      const { containerID = "" } =
        status?.containerStatuses?.find((one) => one.name === name) ?? {};
      const env = envOf(spec?.nodeName ?? "", containerID.replace(/^.*\/\//, ""));
      if (!env) throw new Error(`the container "${name}" has not started`);
      return new Map(env);
    },
    "quantity(dyn): double": (text: string | bigint) =>
      parseQuantity(String(text)).milliValue() / 1000,
    "fault(string, string): bool": (kind: ActiveFault["kind"], target: string) =>
      faults.has(kind, target),
    "running(string): bool": isRunning,
    "edited(): bool": edited,
    "file(string): string": file,
    "lostWrites(): int": () => BigInt(visitors.lostWrites()),
  };
}

/**
 * Captures `.matches` before a parenthesis. It also matches strings and comments, so that their text is
 * skipped.
 */
const matchesCallPattern = new RegExp(
  `${stringLiteral.source}|//.*|(\\.\\s*matches)(?=\\s*\\()`,
  "g",
);

/**
 * Rewrites an expression to call our time functions and our `matchesRE2`. The CEL library's `matches` can
 * backtrack for a very long time, and the library does not let us replace it.
 */
const withOwnFunctions = (source: string): string =>
  withOwnTimeFunctions(source).replace(matchesCallPattern, (match, call?: string) =>
    call ? ".matchesRE2" : match,
  );

/** Evaluates a mission's CEL expressions on the running cluster. */
export class Expressions {
  /** Why each expression could not be evaluated the last time, if so. */
  readonly errors = new Map<string, string>();
  readonly #bundle: ClusterBundle;
  readonly #evidence: Evidence;
  readonly #programs = new Map<string, Cel.ParseResult>();
  readonly #patterns = new Map<string, Pick<RegExp, "test">>();
  #linearRegExpModule: typeof Linear | undefined;
  #environment: Cel.Environment | undefined;
  #calls: FunctionCall[] | undefined;

  constructor(bundle: ClusterBundle, evidence: Evidence) {
    this.#bundle = bundle;
    this.#evidence = evidence;
  }

  /** An expression that fails, for example because an object is missing, does not hold. */
  holds(source: string): boolean {
    try {
      const result = this.evaluate(source);
      this.errors.delete(source);
      return result === true;
    } catch (error) {
      this.errors.set(source, (error as Cel.EvaluationError).summary ?? messageOf(error));
      return false;
    }
  }

  evaluate(source: string): unknown {
    const program =
      this.#programs.get(source) ??
      (this.#environment ??= this.#newEnvironment()).parse(withOwnFunctions(source));
    this.#programs.set(source, program);
    return program({
      elapsed: BigInt(this.#evidence.elapsed()),
      // These two are built only for an expression that mentions them.
      output: source.includes("output") ? this.#evidence.output() : "",
      traffic: source.includes("traffic") ? toCel(this.#evidence.visitors.results, {}, String) : {},
    });
  }

  /** Evaluates an expression, and lists the functions that it called. An error has no value. */
  trace(source: string): { value?: unknown; calls: FunctionCall[] } {
    const calls: FunctionCall[] = (this.#calls = []);
    try {
      return { value: this.evaluate(source), calls };
    } catch {
      return { calls };
    } finally {
      this.#calls = undefined;
    }
  }

  syntaxOf(source: string): Cel.ASTNode {
    return (this.#environment ??= this.#newEnvironment()).parse(source).ast;
  }

  sourceOf(node: Cel.ASTNode): string {
    return this.#cel.serialize(node);
  }

  get #cel(): typeof Cel {
    return linkLibrary(this.#bundle.table, "@marcbachmann/cel-js") as typeof Cel;
  }

  #newEnvironment(): Cel.Environment {
    const environment = new this.#cel.Environment({
      enableOptionalTypes: true,
      homogeneousAggregateLiterals: false,
    });
    for (const [name, type] of Object.entries(missionVariables))
      environment.registerVariable(name, type);
    const handlers = handlersFor(this.#evidence);
    for (const signature of missionFunctions) {
      environment.registerFunction(signature, (...args: unknown[]) => {
        const call: FunctionCall = { name: signature.slice(0, signature.indexOf("(")), args };
        this.#calls?.push(call);
        return (call.result = handlers[signature](...(args as never[])));
      });
    }
    for (const [signature, handler] of Object.entries(timeFunctions))
      environment.registerFunction(signature, handler as (...args: unknown[]) => unknown);
    environment.registerFunction(
      "string.matchesRE2(string): bool",
      (text: string, source: string) => this.#patternOf(source).test(text),
    );
    return environment;
  }

  /**
   * JavaScript matches a pattern that Go would refuse, such as one with a lookahead. The content check
   * refuses those, but an exam's stored draw may have one.
   */
  #patternOf(source: string): Pick<RegExp, "test"> {
    let pattern = this.#patterns.get(source);
    if (pattern) return pattern;
    this.#linearRegExpModule ??= linkLibrary(this.#bundle.table, linearRegExpId) as typeof Linear;
    try {
      pattern = new this.#linearRegExpModule.LinearRegExp(source);
    } catch {
      pattern = new RegExp(source);
    }
    this.#patterns.set(source, pattern);
    return pattern;
  }
}
