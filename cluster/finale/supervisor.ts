import { toFileName } from "@/lib/contract/module-ids";
import type { Factory } from "@/lib/grader/harness/loader";
import { studentFrames } from "@/lib/grader/harness/stack";
import { linkCounted, type Replacements } from "@/cluster/live/linker/link";
import { watchInstances } from "@/cluster/session/demonstration/watch";
import type { CodeFile, CodeLine, CodePlace, Problem } from "./protocol";

type Callable = (this: unknown, ...args: unknown[]) => unknown;
type Members = Record<string, unknown>;

/** A function of the student's, with the line on which it begins. */
export interface OwnFunction extends CodeLine {
  readonly call: string;
}

/** A student's module. Its compiled code has the lines of its source. */
interface OwnModule extends CodeFile {
  readonly code: string;
}

/** More iterations and calls than this, in one virtual instant, are an endless loop. */
const mostSteps = 200_000;
/** After that limit, this many further steps show which loops are still running. */
const sampledSteps = 20_000;

const keyOf = ({ lab, file, call }: Omit<OwnFunction, "line">): string => `${lab}/${file} ${call}`;

/** The sandbox hides the source of functions once this module has loaded, so it keeps the method. */
const sourceOf = Function.prototype.call.bind(Function.prototype.toString) as (
  value: unknown,
) => string;

const isClass = (value: unknown): boolean =>
  typeof value === "function" && /^class\b/.test(sourceOf(value));

/** A Reflector's methods report a broken watch to its own `run` with an exception. */
const isInternal = ({ file, call }: OwnFunction): boolean =>
  file === "reflector.ts" && call !== "run";

/** Watches a student's code for exceptions, endless loops and calls that have not returned. */
export class Supervisor {
  /** The student's modules, which report to this supervisor. */
  readonly replacements: Replacements;
  /** The first exception or endless loop. */
  problem: Problem | undefined;
  readonly #now: () => number;
  readonly #isExpected: (error: unknown) => boolean;
  /** The student's files, by their names in stack traces. */
  readonly #sources = new Map<string, { readonly file: string }>();
  readonly #own: Replacements;
  /** By lab, file and name. Of several with one name, it has the one that returned last. */
  readonly #functions = new Map<string, OwnFunction>();
  readonly #unsettled = new Map<Promise<unknown>, OwnFunction>();
  #instant = 0;
  #steps = 0;
  readonly #samples = new Map<string, { at: CodeLine; isLoop: boolean; count: number }>();

  /**
   * @param own compiled with `rounds: 0`
   * @param now returns the virtual time
   * @param isExpected says whether a lab asks for an exception
   */
  constructor(own: Replacements, now: () => number, isExpected: (error: unknown) => boolean) {
    this.#own = own;
    this.#now = now;
    this.#isExpected = isExpected;
    const supervised = Object.entries(own).map(([lab, modules]) => [
      lab,
      modules.map((module) => ({
        ...module,
        code: this.#supervise({ lab, file: toFileName(module.id), code: String(module.code) }),
      })),
    ]);
    this.replacements = Object.fromEntries(supervised);
  }

  /** A student's function, if they have one of that name. */
  findFunction(lab: string, file: string, call: string): OwnFunction | undefined {
    return this.#functions.get(keyOf({ lab, file, call }));
  }

  /** The files of a lab that have a call whose promise has not settled. */
  listWaiting(lab: string): string[] {
    const calls = [...this.#unsettled.values()].filter((call) => call.lab === lab);
    return [...new Set(calls.map(({ file }) => file))];
  }

  /** Call this when a process is killed on purpose, because the calls in it never return. */
  forgetWaiting(lab: string): void {
    for (const [promise, call] of this.#unsettled)
      if (call.lab === lab) this.#unsettled.delete(promise);
  }

  /** @param from the file that it left, in case its stack has no line of the student's */
  noteError(error: unknown, from?: CodeFile): void {
    if (this.problem || this.#isExpected(error)) return;
    const origin = this.#listFrames(error)[0] ?? from;
    const at = this.findLine(error) ?? (origin && { lab: origin.lab, file: origin.file });
    if (at) this.problem = { kind: "threw", at, message: String(error) };
  }

  /** The innermost line of an error's stack trace that the student wrote. */
  findLine(error: unknown): CodeLine | undefined {
    return this.#listFrames(error).find((at) => !this.#isGiven(at));
  }

  #listFrames(error: unknown): CodeLine[] {
    return studentFrames(error, this.#sources).map(({ file, line }) => {
      const [lab = "", ...path] = file.split("/");
      return { lab, file: path.join("/"), line };
    });
  }

  #isGiven({ lab, file, line }: CodeLine): boolean {
    const module = this.#own[lab]?.find(({ id }) => toFileName(id) === file);
    return module?.givenLines?.includes(line) ?? false;
  }

  #supervise(module: OwnModule): Factory {
    const { lab, file, code } = module;
    const url = `student/${lab}/${file}`;
    this.#sources.set(url, { file: `${lab}/${file}` });
    const factory = linkCounted(code, url, (line) => this.#step({ lab, file, line }, true));
    const evaluate = this.#wrap(factory as Callable, { lab, file, line: 1, call: "" });
    return (exports, ...rest) => {
      evaluate(exports, ...rest);
      for (const [name, value] of Object.entries(exports)) {
        if (isClass(value)) this.#watchClass(exports as Members, name, module);
        else this.#watchMember(exports as Members, name, module);
      }
    };
  }

  #watchClass(exports: Members, name: string, module: OwnModule): void {
    const original = exports[name] as { readonly prototype: Members };
    const offset = module.code.indexOf(sourceOf(original));
    const watchMethods = (target: Members): void => {
      for (const key of Object.getOwnPropertyNames(target))
        if (key !== "constructor") this.#watchMember(target, key, module, offset);
    };
    watchMethods(original.prototype);
    // A student may write a method as a field.
    watchInstances(exports as Record<string, new () => Members>, name, watchMethods);
  }

  /** @param offset the position of the member's class in the module's code */
  #watchMember(target: Members, call: string, { code, ...place }: OwnModule, offset = 0): void {
    const value: unknown = Object.getOwnPropertyDescriptor(target, call)?.value;
    const start = typeof value === "function" ? code.indexOf(sourceOf(value), offset) : -1;
    // A function from elsewhere is not this file's, even if it is stored here.
    if (start < 0) return;
    const at = { ...place, call, line: code.slice(0, start).split("\n").length };
    if (!this.#functions.has(keyOf(at))) this.#functions.set(keyOf(at), at);
    if (!isInternal(at)) Reflect.set(target, call, this.#wrap(value as Callable, at));
  }

  #wrap(original: Callable, at: OwnFunction): Callable {
    const key = keyOf(at);
    return new Proxy(original, {
      apply: (_, self, args): unknown => {
        this.#step(at, false);
        try {
          const result: unknown = Reflect.apply(original, self, args);
          this.#functions.set(key, at);
          if (result instanceof Promise) this.#follow(result, at);
          return result;
        } catch (error) {
          this.noteError(error, at);
          throw error;
        }
      },
    });
  }

  #follow(promise: Promise<unknown>, at: OwnFunction): void {
    this.#unsettled.set(promise, at);
    promise.then(
      () => this.#unsettled.delete(promise),
      (error: unknown) => {
        this.#unsettled.delete(promise);
        this.noteError(error, at);
      },
    );
  }

  /** Counts an iteration or a call, and throws once there have been too many. */
  #step(at: CodeLine, isLoop: boolean): void {
    const now = this.#now();
    if (now !== this.#instant) this.#steps = 0;
    this.#instant = now;
    if (++this.#steps <= mostSteps) return;
    if (this.#steps <= mostSteps + sampledSteps) return this.#sample(at, isLoop);
    this.problem ??= { kind: "looped", at: this.#findEndlessLoop() };
    throw new Error("The loop was stopped.");
  }

  #sample({ lab, file, line }: CodeLine, isLoop: boolean): void {
    const key = `${lab}/${file}:${line}`;
    const sample = this.#samples.get(key) ?? { at: { lab, file, line }, isLoop, count: 0 };
    sample.count++;
    this.#samples.set(key, sample);
  }

  /** The outermost loop has the fewest iterations. Without any loop, a function is called without end. */
  #findEndlessLoop(): CodePlace {
    const samples = [...this.#samples.values()].toSorted((a, b) => a.count - b.count);
    const { at } = samples.find(({ isLoop }) => isLoop) ?? samples[0]!;
    return this.#isGiven(at) ? { lab: at.lab, file: at.file } : at;
  }
}
