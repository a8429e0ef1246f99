/** Distinguishes errors that occur only on a server from those that would also occur in every browser. */
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import type { Place } from "../mdx/elements";
import { componentDocs } from "../schema/components";
import type { BundleOutput } from "./bundle";
import { traceError } from "./evaluate";

/** React's messages, and that of a placeholder, for mistakes that no browser can make up for. */
const reactMistake =
  /Objects are not valid as a React child|Too many re-renders|Invalid tag:|Element type is invalid.*got: (?:undefined|object)|> is not defined here/;

const findMissingName = (error: unknown): string | undefined =>
  /^ReferenceError: (\S+) is not defined/.exec(String(error))?.[1];

async function needsBrowser(error: unknown): Promise<boolean> {
  const name = findMissingName(error);
  if (name === undefined) return false;
  const { default: globals } = await import("globals");
  // Prefixed APIs, such as webkitAudioContext, are not in the list.
  return Object.hasOwn(globals.browser, name) || /^(?:webkit|moz)[A-Z]/.test(name);
}

/** @param origin the text's first import */
export async function explainLoadError(
  error: unknown,
  output: BundleOutput,
  origin: Place,
): Promise<ContentIssue> {
  const [{ file, line } = origin] = traceError(error, output);
  if (!(await needsBrowser(error)))
    return errorAt("mdx-import", file, line, `loading this code failed: ${String(error)}`);
  const message = `${String(error)}. So the expressions, components and included texts of ${origin.file} appear only in a browser. They are not checked, and readers can download all that they use. Load such code with import() in useEffect`;
  return warningAt("component-failed", file, line, message);
}

/** @param use the place of the island */
export async function explainRenderError(
  error: unknown,
  script: BundleOutput,
  use: Place,
): Promise<ContentIssue> {
  const [{ file, line } = use] = traceError(error, script);
  const text = String(error).replace(/\.$/, "");
  const component = `the component at ${use.file}:${use.line}`;
  const isMistake = text.startsWith("ReferenceError")
    ? !(await needsBrowser(error))
    : reactMistake.test(text);
  if (isMistake) {
    const message = `${text}. So ${component} cannot work in a browser either${adviseOn(error)}`;
    return errorAt("component-failed", file, line, message);
  }
  const message = `${text}. The server cannot render ${component}, so only the browser tries to`;
  return warningAt("component-failed", file, line, message);
}

function adviseOn(error: unknown): string {
  if (String(error).includes("Invalid tag: /"))
    return ". An imported image is a URL, so write <img src={…} />";
  const name = findMissingName(error);
  if (name === undefined) return "";
  if (!Object.hasOwn(componentDocs, name)) return `. Import ${name}, or correct its spelling`;
  return `. Your own code cannot use <${name}>. Write it in the text, around or inside your component`;
}
