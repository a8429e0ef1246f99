// Runs a parsed template (Go's text/template/exec.go).
import { isTrue, show } from "./go";
import { evaluate, Scope, type Environment } from "./pipeline";
import { sequence } from "./sprig_data";
import { isMap } from "./strategic";
import { TemplateError, type Block, type Node } from "./syntax";

/**
 * Runs the template with this name and returns its output. Both the dot (`.`) and `$` start out as
 * `dot`.
 */
export function execute(name: string, dot: unknown, env: Environment): string {
  throw new Error("not written yet: execute");
}
