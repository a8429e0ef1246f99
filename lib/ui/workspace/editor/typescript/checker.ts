import type * as monaco from "monaco-editor";
import type { TextSpan } from "typescript";
import { fetchOnce, fetchWithTypeScript } from "@/lib/browser/download";
import { timerTypes } from "@/lib/contract/language/timers";
import type { Locale } from "@/lib/i18n/locales";
import type { EditorSetup } from "../../types";
import { editorFiles } from "../editor-files";
import { workersReleased } from "../load";
import { libraries, loadLibrary, uriOf } from "../models";
import type { MonacoApi } from "../themes";
import type { Project, Service, Texts } from "./service";
import type { Answer, Query } from "./worker";

type Model = monaco.editor.ITextModel;
type Method = Query["method"];
type Arguments<M extends Method> = Parameters<NonNullable<Service[M]>>;
type Result<M extends Method> = ReturnType<NonNullable<Service[M]>>;
type AfterFile<M extends Method> = Arguments<M> extends [string, ...infer Rest] ? Rest : never;

/** The models that the checker knows. The sides of a comparison have another scheme. */
export const checkedModels = { language: "typescript", scheme: "file" };

const timersPath = "timers.d.ts";

/**
 * Answers questions about one workspace's files, with TypeScript's language service in a worker.
 * The worker starts with the first question, and again with the next one after it has failed.
 */
export class TypeChecker {
  readonly #api: MonacoApi;
  readonly #setup: EditorSetup;
  readonly #locale: Locale;
  readonly #paths: readonly string[];
  /** The version of each file that the worker has. */
  readonly #sent = new Map<string, number>();
  /** The receivers of the open queries' answers, oldest first. */
  readonly #waiting: ((answer: Answer) => void)[] = [];
  #worker: Promise<Worker> | undefined;

  /** @param paths the files to check, which must have models */
  constructor(api: MonacoApi, setup: EditorSetup, locale: Locale, paths: readonly string[]) {
    this.#api = api;
    this.#setup = setup;
    this.#locale = locale;
    this.#paths = paths;
  }

  /** Calls a method of the service, on the files as they are now. */
  ask<M extends Method>(method: M, ...args: Arguments<M>): Promise<Result<M>> {
    const query: Query = { changed: this.#takeChanges(), method, args };
    this.#worker ??= this.#start();
    this.#worker.then(
      (worker) => worker.postMessage(query),
      // `#start` has failed the query.
      () => undefined,
    );
    return new Promise((resolve, reject) => {
      this.#waiting.push((answer) =>
        "error" in answer ? reject(new Error(answer.error)) : resolve(answer.result as Result<M>),
      );
    });
  }

  /** For the editor's features, which offer nothing if the query fails or outlasts its file. */
  async askAbout<M extends Method>(
    model: Model,
    method: M,
    ...args: AfterFile<M>
  ): Promise<Result<M> | undefined> {
    const all = [model.uri.path, ...args] as unknown as Arguments<M>;
    const result = await this.ask(method, ...all).catch(() => undefined);
    return model.isDisposed() ? undefined : result;
  }

  /** Converts a place in an answer. A library's declarations get their model here. */
  locate(fileName: string, span: TextSpan): monaco.languages.Location[] {
    const path = fileName.slice(1);
    loadLibrary(this.#api, path);
    const model = this.#api.editor.getModel(uriOf(this.#api, path));
    return model ? [{ uri: model.uri, range: this.rangeOf(model, span) }] : [];
  }

  rangeOf(model: Model, { start, length }: TextSpan): monaco.Range {
    const { Range } = this.#api;
    return Range.fromPositions(model.getPositionAt(start), model.getPositionAt(start + length));
  }

  /** Ends the worker, and fails the open queries. */
  stop(reason = "The type checker was stopped."): void {
    void this.#worker?.then(
      (worker) => worker.terminate(),
      () => undefined,
    );
    this.#worker = undefined;
    this.#sent.clear();
    for (const receive of this.#waiting.splice(0)) receive({ error: reason });
  }

  #takeChanges(): Texts {
    const changed: Record<string, string> = {};
    for (const path of this.#paths) {
      const model = this.#api.editor.getModel(uriOf(this.#api, path));
      if (!model || this.#sent.get(path) === model.getVersionId()) continue;
      this.#sent.set(path, model.getVersionId());
      changed[model.uri.path] = model.getValue();
    }
    return changed;
  }

  async #start(): Promise<Worker> {
    try {
      await workersReleased;
      const { folder, typescript } = this.#setup;
      const [source, project] = await Promise.all([
        fetchWithTypeScript(typescript, `${folder}/${editorFiles.typeChecker}`),
        this.#loadProject(),
      ]);
      const url = URL.createObjectURL(new Blob([source], { type: "text/javascript" }));
      const worker = new Worker(url);
      // Safari reads the URL only after the constructor has returned.
      worker.addEventListener("message", () => URL.revokeObjectURL(url), { once: true });
      worker.onmessage = ({ data }: MessageEvent<Answer>) => this.#waiting.shift()?.(data);
      worker.onerror = ({ message }) => this.stop(message);
      worker.postMessage(project);
      return worker;
    } catch (error) {
      this.stop(String(error));
      throw error;
    }
  }

  async #loadProject(): Promise<Project> {
    const { folder, compilerOptions, hasTimers } = this.#setup;
    const fetchTexts = async (name: string): Promise<Texts> =>
      JSON.parse(await fetchOnce(`${folder}/${name}`)) as Texts;
    const [own, standard, messages] = await Promise.all([
      Promise.all(
        Object.entries(this.#setup.libraries).map(
          async ([path, url]) => [path, await fetchOnce(url)] as const,
        ),
      ),
      fetchTexts(editorFiles.standardLibrary),
      this.#locale === "zh" ? fetchTexts(editorFiles.chineseMessages) : undefined,
    ]);
    for (const [path, text] of [...own, ...Object.entries(standard)]) libraries.set(path, text);
    libraries.set(timersPath, timerTypes);

    const roots = [
      ...this.#paths,
      ...Object.keys(this.#setup.libraries),
      ...(hasTimers ? [timersPath] : []),
    ];
    return {
      options: compilerOptions,
      roots: roots.map((path) => `/${path}`),
      declarations: Object.fromEntries([...libraries].map(([path, text]) => [`/${path}`, text])),
      messages,
    };
  }
}
