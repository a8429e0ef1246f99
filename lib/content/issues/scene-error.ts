import { dotted } from "@/lib/yaml/field-messages";

/** A `<Scene>` that is invalid or fails to run. */
export class SceneError extends Error {
  /** The line in the text that contains the scene. */
  readonly line: number;

  constructor(message: string, line: number, cause?: unknown) {
    super(message, { cause });
    this.line = line;
  }
}

/** A mistake in one field of a scene. A scene in YAML reports it at that field's line. */
export class SceneFieldError extends Error {
  readonly path: readonly PropertyKey[];

  constructor(path: readonly PropertyKey[], problem: string) {
    super(`${sceneField(path)}: ${problem}`);
    this.path = path;
  }
}

/** Names a field of a scene. Steps are counted from 1, as the player counts them. */
export function sceneField(path: readonly PropertyKey[]): string {
  const [first, index, ...rest] = path;
  if (first !== "steps" || typeof index !== "number") return dotted(path);
  return `step ${index + 1}${rest.length > 0 ? `, ${dotted(rest)}` : ""}`;
}
