/** Collects the output of a student's commands, and judges a diagnosis against it. */
import type { KubernetesObject } from "@reconcile/api";
import {
  longestEvidence,
  unknownCause,
  type CommandOutput,
  type Diagnosis,
  type DiagnosisVerdict,
} from "@/lib/contract/mission-diagnosis";
import type { Variant } from "@/lib/contract/mission-variant";
import type { Printed } from "@/cluster/tools/kubectl/command";
import {
  isSameLine,
  matchingFields,
  spellingsOfRow,
  withoutLogPrefix,
  type Field,
} from "./evidence-forms";

/** The student chooses among the latest `lines`. Each cause remembers its first `matches`. */
const limits = { lines: 5_000, matches: 1_000, commandCharacters: 200, lineCharacters: 20_000 };

interface Command {
  /** Counts from 1. */
  readonly number: number;
  readonly text: string;
  /** The part of `text` that could reach the output. */
  readonly printable: string;
  /** The beginning of a line that has not ended yet. */
  partial: string;
}

interface TrueCause {
  readonly pattern: RegExp;
  /** The pattern's matches in the output of commands that reach the cluster, before any pipe. */
  readonly matches: Set<string>;
  /** kubectl's lines that the pattern matches in another form, without their spaces. */
  readonly restated: Set<string>;
  /** The fields that it matches in the objects that kubectl has printed, each once. */
  readonly fields: Map<string, Field>;
  /** By UID: the latest version of an object that was searched, and its fields that match. */
  readonly objects: Map<string, { readonly version: string; readonly fields: readonly Field[] }>;
  /** The terminal's lines that show one of these, and how many commands had begun when each first appeared. */
  readonly lines: Map<string, number>;
  /** The same for descriptions before any pipe. `head` may cut off a line that an earlier release showed. */
  readonly describedLines: Map<string, number>;
}

export interface OutputObserver {
  onOutput(text: string): void;
  onChange(): void;
  onReturn(): void;
}

const shorten = (line: string): string => line.slice(0, longestEvidence).trimEnd();

/** A table's padding depends on its other rows. */
const withoutSpaces = (text: string): string => text.replace(/\s+/g, "");

/** The shell drops the quotes of typed text. */
const withoutQuotes = (text: string): string => withoutSpaces(text).replace(/['"]/g, "");

/** `grep` prints only its input, so a search for a whole line is no sign that the line was typed. */
const withoutGrep = (command: string): string =>
  command.replace(/\|\s*[ef]?grep\s(?:'[^']*'|"[^"]*"|[^|;&'"\n])*/g, "");

function fieldsIn(object: KubernetesObject, cause: TrueCause): readonly Field[] {
  const { uid = "", resourceVersion: version } = object.metadata ?? {};
  const known = cause.objects.get(uid);
  if (known && known.version === version) return known.fields;
  const fields = matchingFields(object, cause.pattern);
  if (version) cause.objects.set(uid, { version, fields });
  for (const field of fields)
    if (cause.fields.size < limits.matches) cause.fields.set(field.withName.source, field);
  return fields;
}

/** Whether a line of the terminal shows the cause, also after `grep`, `jq` or a JSONPath has reshaped it. */
function showsCause(
  { matches, restated, fields }: TrueCause,
  line: string,
  command: string,
): boolean {
  const text = shorten(line).trim();
  if (!command.includes(text) && [...matches].some((match) => text.includes(match))) return true;
  const compactLine = withoutSpaces(line);
  const isTyped = withoutQuotes(command).includes(withoutQuotes(line));
  if (!isTyped && [...restated].some((one) => compactLine.includes(one))) return true;
  return [...fields.values()].some(({ withName, value, inPath }) => {
    if (!isTyped && withName.test(line.trim())) return true;
    const found = inPath.test(command) ? value?.exec(line)?.[0] : undefined;
    // A short value can be in the command by chance, as 0 is in `.items[0]`.
    return found !== undefined && (!isTyped || found === text);
  });
}

/** An earlier release's form of a line counts too, unless the cause is in a detail that it lacked. */
function findShownAt(
  { lines, describedLines, pattern }: TrueCause,
  chosen: string,
): number | undefined {
  const isEquivalent = (line: string) =>
    isSameLine(chosen, line) && (pattern.test(chosen) || !pattern.test(line));
  return (
    lines.get(chosen) ?? [...lines, ...describedLines].find(([line]) => isEquivalent(line))?.[1]
  );
}

export class EvidenceLog {
  /** The student's latest diagnosis. */
  diagnosis: Diagnosis | undefined;
  readonly #choices: ReadonlySet<string>;
  readonly #causes = new Map<string, TrueCause>();
  /** The evidence of the causes that were not drawn. */
  readonly #otherPatterns: RegExp[] = [];
  /** `begun` is the number of commands that had begun when the line appeared. */
  #printed: { readonly command: Command; readonly line: string; readonly begun: number }[] = [];
  /** The value of `begun` when the diagnosis's line first appeared. It is unset if the student typed the line. */
  #chosenAt: number | undefined;
  #commandCount = 0;
  #lastChange: number | undefined;
  /** While the goals hold: the number of the last command that changed the cluster. */
  #fixCommandNumber = Infinity;

  constructor(mission: Pick<Variant, "causes" | "possibleCauses" | "files">) {
    const { causes, possibleCauses = [], files } = mission;
    this.#choices = new Set([unknownCause, ...possibleCauses.map(({ id }) => id)]);
    for (const { id, evidence, sharedEvidence } of possibleCauses) {
      if (evidence === undefined) continue;
      if (causes.includes(id)) {
        const pattern = new RegExp(sharedEvidence ? `${evidence}|${sharedEvidence}` : evidence);
        this.#causes.set(id, {
          pattern,
          matches: new Set(),
          restated: new Set(),
          fields: new Map(),
          objects: new Map(),
          lines: new Map(),
          describedLines: new Map(),
        });
      } else this.#otherPatterns.push(new RegExp(evidence));
    }
    // The files that the student gets are evidence too, in their original text.
    for (const text of Object.values(files)) this.noteToolOutput(text, []);
  }

  /** The commands that printed something, oldest first. */
  get outputs(): CommandOutput[] {
    const byCommand = new Map<Command, string[]>();
    for (const { command, line } of this.#printed.slice(-limits.lines)) {
      const lines = byCommand.get(command) ?? [];
      lines.push(line);
      byCommand.set(command, lines);
    }
    return [...byCommand].map(([{ number, text }, lines]) => ({
      number,
      command: text.slice(0, limits.commandCharacters),
      lines,
      isBeforeFix: number < this.#fixCommandNumber,
    }));
  }

  noteCommand(line: string): OutputObserver {
    const command: Command = {
      number: ++this.#commandCount,
      text: line,
      printable: withoutGrep(line),
      partial: "",
    };
    return {
      onOutput: (output) => {
        const lines = (command.partial + output).split("\n");
        command.partial = lines.pop()!.slice(0, limits.lineCharacters);
        for (const one of lines) this.#noteLine(command, one);
      },
      onChange: () => void (this.#lastChange = command.number),
      onReturn: () => {
        this.#noteLine(command, command.partial);
        command.partial = "";
      },
    };
  }

  /** Deploying a part's source counts as a command that changes the cluster. */
  noteDeployment(): void {
    this.#lastChange = ++this.#commandCount;
  }

  /**
   * Notes the output of kubectl or another tool that reaches the cluster. Text from `echo` never arrives here.
   * @param given its arguments and its input. Text that it only repeats from them shows nothing.
   */
  noteToolOutput(output: string, given: readonly string[]): void {
    for (const line of output.split("\n")) {
      for (const { pattern, matches } of this.#causes.values()) {
        const text = shorten(line).trim();
        const match = (pattern.exec(text) ?? pattern.exec(withoutLogPrefix(text)))?.[0];
        if (match && matches.size < limits.matches && !given.join(" ").includes(match))
          matches.add(match);
      }
    }
  }

  /** Notes the data that kubectl is about to print, so that its facts count in any format. */
  notePrinted(printed: Printed): void {
    for (const cause of this.#causes.values()) {
      const restate = (line: string): void => {
        if (cause.restated.size < limits.matches) cause.restated.add(withoutSpaces(line));
      };
      if ("row" in printed) {
        if (spellingsOfRow(printed.row).some((one) => cause.pattern.test(one)))
          restate(printed.text);
        continue;
      }

      const { pattern, describedLines } = cause;
      const distinct = fieldsIn(printed.object, cause).filter(({ isDistinct }) => isDistinct);
      for (const line of printed.text?.split("\n") ?? []) {
        const isRestated = distinct.some(({ value }) => value?.test(line));
        if (isRestated) restate(line);

        const text = shorten(line).trim();
        if (describedLines.has(text) || describedLines.size >= limits.matches) continue;
        if (isRestated || pattern.test(text)) describedLines.set(text, this.#commandCount);
      }
    }
  }

  /** Called at each check of the goals, until the mission is complete. */
  noteGoals(areReached: boolean): void {
    this.#fixCommandNumber = areReached ? (this.#lastChange ?? Infinity) : Infinity;
  }

  /** A recording is untrusted, so a cause that the mission does not offer is ignored. */
  diagnose({ cause, line, isDraft }: Diagnosis): void {
    if (!this.#choices.has(cause)) return;
    const chosen = shorten(String(line));
    if (chosen !== this.diagnosis?.line) this.#chosenAt = undefined;
    // Old output is dropped, so the line is looked up while the student can still see it.
    this.#chosenAt ??= this.#findPrintedAt(chosen);
    this.diagnosis = { cause, line: chosen, ...(isDraft === true && { isDraft }) };
  }

  /** Whether the latest diagnosis's line was printed before the fix, whatever it shows. */
  get isLineBeforeFix(): boolean {
    return this.#chosenAt !== undefined && this.#chosenAt < this.#fixCommandNumber;
  }

  judge(diagnosis: Diagnosis | undefined = this.diagnosis): DiagnosisVerdict {
    if (!diagnosis || diagnosis.cause === unknownCause) return "missing";
    const cause = this.#causes.get(diagnosis.cause);
    if (!cause) return "wrong";
    const line = diagnosis.line.trim();
    const commandsBefore = findShownAt(cause, line);
    if (commandsBefore === undefined || this.#otherPatterns.some((other) => other.test(line)))
      return "unsupported";
    return commandsBefore < this.#fixCommandNumber ? "shown" : "late";
  }

  #findPrintedAt(chosen: string): number | undefined {
    const find = (matches: (line: string) => boolean) =>
      this.#printed.find(
        ({ line, command }) =>
          matches(line) && !withoutQuotes(command.printable).includes(withoutQuotes(line)),
      )?.begun;
    return (
      find((line) => line.trim() === chosen.trim()) ?? find((line) => isSameLine(chosen, line))
    );
  }

  #noteLine(command: Command, printed: string): void {
    const line = shorten(printed);
    if (line === "") return;
    this.#printed.push({ command, line, begun: this.#commandCount });
    if (this.#printed.length > 2 * limits.lines) this.#printed = this.#printed.slice(-limits.lines);
    const text = line.trim();
    // One line of JSON can be longer than the part of it that the student chooses.
    const whole = printed.slice(0, limits.lineCharacters);
    for (const cause of this.#causes.values()) {
      if (cause.lines.has(text) || cause.lines.size >= limits.matches) continue;
      if (showsCause(cause, whole, command.printable)) cause.lines.set(text, this.#commandCount);
    }
  }
}
