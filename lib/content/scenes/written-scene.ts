/** Reads a scene from the YAML block inside its `<Scene>`. */
import type { Code } from "mdast";
import type * as z from "zod";
import { messageOf } from "@/lib/contract/message-of";
import { parseYaml, type ParsedYaml } from "../files/yaml";
import { lineOf } from "../mdx/elements";
import { writtenSceneSchema } from "../schema/scene";
import { SceneError, sceneField, SceneFieldError } from "../issues/scene-error";
import { checkStep, optionNamed, type SceneChoices, type SceneSource } from "./script";

export function parseScene(yaml: Code, file = ""): ParsedYaml<z.output<typeof writtenSceneSchema>> {
  const place = { file, firstLine: lineOf(yaml) + 1 };
  return parseYaml(writtenSceneSchema, yaml.value, place, { nameOf: sceneField });
}

/** @throws SceneError */
export function readWrittenScene(yaml: Code): SceneSource {
  const parsed = parseScene(yaml);
  if (!parsed.value) {
    const errors = parsed.issues.filter(({ level }) => level === "error");
    // A text that was read as a field also makes other fields seem missing, so those come last.
    const error = errors.find(({ message }) => !message.includes("is missing")) ?? errors[0];
    throw new SceneError(`<Scene>: ${error?.message}`, error?.line ?? lineOf(yaml));
  }
  const { steps, ...setting } = parsed.value;
  const isShown = (index: number, chosen: SceneChoices) =>
    Object.entries(steps[index]!.when).every(([name, option]) => {
      try {
        return chosen[name] === optionNamed(setting, name, String(option));
      } catch (error) {
        throw new SceneFieldError(["steps", index, "when", name], messageOf(error));
      }
    });
  return {
    setting,
    controlOrder: parsed.keysOf(["controls"]),
    lineOf: parsed.lineOf,
    steps: async (chosen) =>
      steps.flatMap(({ when: _when, ...step }, index) => {
        if (!isShown(index, chosen)) return [];
        // Only here does the step still have its written number, which counts the hidden ones too.
        checkStep(step, index, Object.keys(setting.places));
        return step;
      }),
  };
}
