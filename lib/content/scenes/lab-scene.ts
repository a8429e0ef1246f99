/** Finds and runs the scenes in the labs' folders. */
import { existsSync } from "node:fs";
import path from "node:path";
import type * as z from "zod";
import { drain, type Scene, type Stage } from "@/lib/contract/scene";
import { dotted, fieldMessage, inMatchingForm } from "@/lib/yaml/field-messages";
import type { ContentFiles } from "../files/files";
import { loadModule } from "../files/load-module";
import { projectRoot } from "../files/root";
import { rejectIfNeverSettled } from "../files/reject-if-never-settled";
import { settingSchema, stepSchema, type SceneStep } from "../schema/scene";
import { describeChoices, type SceneChoices, type SceneSource } from "./script";

export interface LabScene extends SceneSource {
  /** What `run` returned, for each combination of options that has run. */
  readonly outcomes: ReadonlyMap<string, unknown>;
}

/** The file of the scene `<lab>/<name>`. */
export function sceneFile(name: string): string {
  return `labs/${name.replace("/", "/scenes/")}.ts`;
}

/** The names of all scenes, as `<lab>/<name>`. */
export async function sceneNames(files: ContentFiles): Promise<string[]> {
  return (await files.list("labs")).flatMap((file) => {
    const [, lab, name] = /^labs\/([^/]+)\/scenes\/([^/.]+)\.ts$/.exec(file) ?? [];
    return name ? `${lab}/${name}` : [];
  });
}

const loaded = new WeakMap<object, LabScene>();

/**
 * Loads a scene. Each combination of its options runs only once, until one of its source files changes.
 * @param files the files of a computation that depends on the scene
 */
export async function loadLabScene(
  name: string,
  root: string = projectRoot(),
  files?: ContentFiles,
): Promise<LabScene> {
  const file = sceneFile(name);
  if (!existsSync(path.join(/* turbopackIgnore: true */ root, file)))
    throw new Error(`there is no file ${file}`);
  const scene = (await loadModule(root, file, files)).default as Scene | undefined;
  if (typeof scene?.run !== "function")
    throw new Error(`${file} must have the form: export default scene({ … })`);
  const known = loaded.get(scene) ?? sourceOf(scene);
  loaded.set(scene, known);
  return known;
}

function sourceOf({ run, outcome: _outcome, ...setting }: Scene): LabScene {
  const runs = new Map<string, Promise<SceneStep[]>>();
  const outcomes = new Map<string, unknown>();
  const record = async (chosen: SceneChoices, key: string) => {
    const steps: SceneStep[] = [];
    const show: Stage["show"] = (say, places, events) => {
      steps.push(parsed(stepSchema, { say, places, ...events }, `step ${steps.length + 1}: `));
    };
    outcomes.set(key, await rejectIfNeverSettled("run()", run({ show, drain }, chosen)));
    return steps;
  };
  return {
    setting: parsed(settingSchema, setting, ""),
    outcomes,
    steps(chosen) {
      const key = describeChoices(Object.fromEntries(Object.entries(chosen).sort()));
      const steps = runs.get(key) ?? record(chosen, key);
      runs.set(key, steps);
      return steps;
    },
  };
}

export function parsed<S extends z.ZodType>(schema: S, value: unknown, where: string): z.output<S> {
  const result = schema.safeParse(value, { error: fieldMessage });
  if (result.success) return result.data;
  const problems = result.error.issues
    .flatMap(inMatchingForm)
    .map(({ path, message }) => `${dotted(path)} ${message}`);
  throw new Error(where + problems.join("; ").trim());
}
