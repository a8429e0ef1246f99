/** Turns a scene's steps into the frames that the page draws. */
import type { OptionValue } from "@/lib/contract/scene";
import type { Frame, SceneScript, ScriptItem, ScriptState } from "@/lib/contract/scene-script";
import type { Text } from "@/lib/contract/text";
import { messageOf } from "@/lib/contract/message-of";
import { sceneLimits, type SceneSetting, type SceneStep } from "../schema/scene";
import { checkGrid, gridForPhone } from "./grid";
import { SceneFieldError } from "../issues/scene-error";

export type SceneChoices = Readonly<Record<string, OptionValue>>;

/** A scene from a lab's file or from a lesson's YAML. */
export interface SceneSource {
  readonly setting: SceneSetting;
  readonly steps: (chosen: SceneChoices) => Promise<readonly SceneStep[]>;
  /** The controls' names in their written order, which an object does not keep for numbers. */
  readonly controlOrder?: readonly string[];
  /** The line of a field, in the text that contains the scene. */
  readonly lineOf?: (path: readonly PropertyKey[]) => number;
}

/**
 * Runs a scene for every combination of its controls.
 * @param set fixes controls and hides them, as in `queue=list, workers=2`
 */
export async function scriptOf(
  { setting, steps, controlOrder = [], lineOf }: SceneSource,
  set = "",
): Promise<SceneScript<Text>> {
  const ids = Object.keys(setting.places);
  checkGrid("layout", setting.layout, ids);
  if (setting.phone) checkGrid("phone", setting.phone, ids);
  setting.links.forEach((link, at) => checkEnds(["links", at], link, ids));
  const fixed = fixedOptions(setting, set);
  const freeControls = Object.entries(setting.controls)
    .filter(([name]) => !Object.hasOwn(fixed, name))
    .sort(([a], [b]) => controlOrder.indexOf(a) - controlOrder.indexOf(b));
  // Each combination has the index of one option for each control that is not fixed.
  const combinations = freeControls.reduce<number[][]>(
    (all, [, { options }]) => all.flatMap((first) => options.map((_, index) => [...first, index])),
    [[]],
  );
  if (combinations.length > sceneLimits.runs) {
    throw new SceneFieldError(
      ["controls"],
      `they have ${combinations.length} combinations, and the limit is ${sceneLimits.runs}. Remove some options`,
    );
  }

  const runs = [];
  for (const chosen of combinations) {
    const values = freeControls.map(([name, { options }], at) => [
      name,
      options[chosen[at]!]!.value,
    ]);
    const choices: SceneChoices = { ...fixed, ...Object.fromEntries(values) };
    try {
      runs.push({ chosen, frames: framesOf(await steps(choices), ids) });
    } catch (error) {
      if (error instanceof SceneFieldError && lineOf) throw error;
      const when = describeChoices(choices);
      throw new Error(`${when && `with ${when}: `}${messageOf(error)}`, { cause: error });
    }
  }
  return {
    layout: setting.layout,
    phone: setting.phone ?? gridForPhone(setting.layout),
    places: Object.entries(setting.places).map(([id, place]) => ({ id, ...place })),
    links: setting.links,
    controls: freeControls.map(([, { label, options }]) => ({
      label,
      options: options.map((option) => option.label),
    })),
    runs,
  };
}

export function describeChoices(chosen: SceneChoices): string {
  return Object.entries(chosen)
    .map(([name, value]) => `${name}=${value}`)
    .join(", ");
}

/** The value of a control's option that is written as this text. */
export function optionNamed(
  { controls }: SceneSetting,
  name: string,
  written: string,
): OptionValue {
  const options = Object.hasOwn(controls, name) ? controls[name]?.options : undefined;
  if (!options) {
    throw new Error(
      `there is no control "${name}". The scene has: ${Object.keys(controls).join(", ") || "none"}`,
    );
  }
  const values = options.map(({ value }) => value);
  const found =
    values.find((value) => String(value) === written) ??
    values.find((value) => isSameValue(String(value), written));
  if (found === undefined)
    throw new Error(`"${name}" has no option "${written}". Use one of: ${values.join(", ")}`);
  return found;
}

/** An option 1.0 may also be named as 1, and True as true. */
function isSameValue(a: string, b: string): boolean {
  if (/^(true|false)$/i.test(a)) return a.toLowerCase() === b.toLowerCase();
  return a !== "" && b !== "" && Number(a) === Number(b);
}

function fixedOptions(setting: SceneSetting, set: string): SceneChoices {
  const pairs = set.split(",").filter((pair) => pair.trim() !== "");
  return Object.fromEntries(
    pairs.map((pair) => {
      const [name = "", written = ""] = pair.split("=").map((part) => part.trim());
      return [name, optionNamed(setting, name, written)];
    }),
  );
}

export function framesOf(steps: readonly SceneStep[], ids: readonly string[]): Frame<Text>[] {
  if (steps.length < 2 || steps.length > sceneLimits.steps)
    throw new Error(`a scene needs 2 to ${sceneLimits.steps} steps, and this has ${steps.length}`);
  let places: Readonly<Record<string, ScriptState<Text>>> = {};
  return steps.map((step, index) => {
    checkStep(step, index, ids);
    const changed = Object.entries(step.places);
    const states = changed.map(([id, state]) => [id, { ...state, items: withIds(state.items) }]);
    places = { ...places, ...Object.fromEntries(states) };
    return { ...step, places };
  });
}

/** Items with the same id in one place are told apart by their order. */
function withIds(items: SceneStep["places"][string]["items"]): ScriptItem<Text>[] {
  const seen = new Map<string, number>();
  return items.map((item) => {
    const id = item.id ?? item.label.en;
    const count = (seen.get(id) ?? 0) + 1;
    seen.set(id, count);
    return { ...item, id: count === 1 ? id : `${id} (${count})` };
  });
}

/** @throws SceneFieldError if the step names an unknown place, or sends a message to its sender */
export function checkStep(step: SceneStep, index: number, ids: readonly string[]): void {
  const path = ["steps", index];
  for (const [id, { items }] of Object.entries(step.places)) {
    for (const named of [id, ...items.flatMap(({ from }) => from ?? [])])
      checkPlace([...path, "places", id], named, ids);
  }
  step.cut?.forEach((link, at) => checkEnds([...path, "cut", at], link, ids));
  step.send?.forEach((message, at) => {
    checkEnds([...path, "send", at], message, ids);
    if (message.from !== message.to) return;
    const problem = `"${message.from}" sends a message to itself. Show that in its note instead`;
    throw new SceneFieldError([...path, "send", at], problem);
  });
}

function checkEnds(
  path: readonly PropertyKey[],
  { from, to }: { readonly from: string; readonly to: string },
  ids: readonly string[],
): void {
  for (const id of [from, to]) checkPlace(path, id, ids);
}

function checkPlace(path: readonly PropertyKey[], id: string, ids: readonly string[]): void {
  if (!ids.includes(id))
    throw new SceneFieldError(path, `there is no place "${id}". Use one of: ${ids.join(", ")}`);
}
