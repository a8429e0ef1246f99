/** The text that a terminal shows in place of a mission's page. */
import type { Grade } from "@/cluster/missions/attempt";
import { measuredTraffic } from "@/cluster/missions/measured-traffic";
import type { Session } from "@/cluster/session/session";
import { clockText } from "@/cluster/session/timeline/clock-text";
import { attemptWords } from "@/cluster/ui/attempts/words";
import { consoleWords } from "@/cluster/ui/common/words";
import { fixReviewWords } from "@/cluster/ui/mission-page/fix-review/words";
import type { FixSummary } from "@/lib/contract/fix-review";
import type { Markup } from "@/lib/contract/mission";
import { isNearDeadline } from "@/lib/contract/mission-deadline";
import { answerFor, fill, variantOf, type Variant } from "@/lib/contract/mission-variant";
import type { Locale } from "@/lib/i18n/locales";
import { Refusal } from "../../shared/student/messages";
import { clusterMessages } from "./messages";
import { orRefusal } from "./mission";
import type { OpenMission } from "./mission-source";

function plainText(markup: Markup, isOrdered = false): string {
  let items = 0;
  const texts = markup.map((node) => {
    if (typeof node === "string") return node;
    const { tag, href = "", children } = node;
    const text = plainText(children, tag === "ol");
    if (tag === "code") return `\`${text}\``;
    if (tag === "a") return /^https?:/.test(href) ? `${text} (${href})` : text;
    if (tag === "em" || tag === "strong") return text;
    if (tag === "li") return `${isOrdered ? `${++items}.` : "-"} ${text}\n`;
    return `${tag === "pre" ? text.replace(/^/gm, "    ") : text}\n\n`;
  });
  return texts.join("").trimEnd();
}

/** An objection that nothing can undo ends an attempt, as a broken rule does. */
export const verdictOf = ({ verdict, review }: Grade): Grade["verdict"] =>
  verdict === "open" && review?.objections.some(({ isFinal }) => isFinal) ? "failed" : verdict;

export class MissionReport {
  readonly variant: Variant;
  readonly #parts: OpenMission;
  readonly #locale: Locale;
  #hintsShown = 0;
  #hasWarned = false;
  /** The number of reached goals, and the state, that the terminal last showed. */
  #reached = 0;
  #state = "";

  constructor(parts: OpenMission, seed: number, locale: Locale) {
    this.variant = variantOf(parts.mission, seed);
    this.#parts = parts;
    this.#locale = locale;
  }

  /** The story, the goals and the rules. */
  briefing({ reached }: Grade): string {
    const { title, seed, story, goals, rules, review } = this.variant;
    const locale = this.#locale;
    const words = consoleWords[locale].missions;
    const { notice, lasts, harmless } = fixReviewWords[locale];
    this.#reached = reached;
    return [
      `${title[locale]} · ${words.seed(seed)}`,
      plainText(story[locale]),
      [
        ...goals.map((_, i) => this.#formatGoal(i, reached)),
        ...rules.map(({ text }) => this.#formatItem("!", words.rule, text[locale])),
      ].join("\n"),
      ...(review ? [`${notice}\n- ${lasts}\n- ${harmless}`] : []),
    ].join("\n\n");
  }

  /** Returns the command's output, or undefined if the line is not one of the mission's commands. */
  async execute(line: string, grade: Grade): Promise<string | undefined> {
    if (line.trim() === "goals") return this.briefing(grade);
    if (line.trim() !== "hint") return undefined;
    const locale = this.#locale;
    const hints = await orRefusal(this.#parts.loadHints());
    if (hints instanceof Refusal) return hints.text[locale];
    if (this.#hintsShown === hints.length) return consoleWords[locale].missions.noHints;
    const { title, body } = fill(hints[this.#hintsShown++]!, this.variant.values);
    return `[${this.#hintsShown}/${hints.length}] ${title[locale]}\n${plainText(body[locale])}`;
  }

  /** A line for each goal that has been reached, or has stopped holding, since the last call. */
  goalNews({ reached }: Grade): string {
    const from = Math.min(reached, this.#reached);
    const to = Math.max(reached, this.#reached);
    this.#reached = reached;
    const changed = this.variant.goals.slice(from, to);
    return changed.map((_, i) => `${this.#formatGoal(from + i, reached)}\n`).join("");
  }

  /** A warning, once, when a rule's deadline is near. */
  deadlineNews({ attempt, live }: Session): string {
    const deadline = attempt?.grade.verdict === "open" ? attempt.deadline : undefined;
    if (this.#hasWarned || !deadline || !isNearDeadline(live.sim.now, deadline)) return "";
    this.#hasWarned = true;
    return `! ${attemptWords[this.#locale].warnings.nearDeadline}\n`;
  }

  /** The verdict, or what the review is waiting for, if that has changed since the last call. */
  async verdictNews(grade: Grade): Promise<string> {
    const { goals, rules } = this.variant;
    const { reached, broken, brokenBy, review, summary } = grade;
    const locale = this.#locale;
    const words = clusterMessages[locale].mission;
    const page = consoleWords[locale].missions;
    const isAboutReview = review && (review.state !== "waiting" || reached === goals.length);
    const verdict = verdictOf(grade);
    const state = verdict === "open" && isAboutReview ? review.state : verdict;
    if (state === this.#state) return "";
    this.#state = state;
    if (state === "waiting" || state === "objected") return `${words[state]}\n`;
    if (state === "failed") {
      if (broken === undefined) return `\n${words.irreversible}\n`;
      const rule = this.#formatItem("✗", page.broken, rules[broken]!.text[locale]);
      return `\n${rule}\n${brokenBy ? `  ${brokenBy[locale]}\n` : ""}${page.failed}\n`;
    }
    if (state !== "passed") return "";
    const answer = await orRefusal(this.#parts.loadAnswer());
    const debrief =
      answer instanceof Refusal
        ? answer.text[locale]
        : plainText(answerFor(answer, this.variant).debrief[locale]);
    const parts = [
      page.passed,
      summary && this.#formatSummary(summary),
      debrief && `${page.debrief}\n\n${debrief}`,
    ];
    return `\n${parts.filter(Boolean).join("\n\n")}\n`;
  }

  #formatSummary({ recoveredAfter, failedRequests, risky }: FixSummary): string {
    const locale = this.#locale;
    const words = fixReviewWords[locale];
    const isOfRequests = measuredTraffic(this.variant).measure !== "checks";
    const failures = isOfRequests ? words.failedRequests : words.failedChecks;
    return [
      words.title,
      this.#formatItem("-", words.recovery, clockText(recoveredAfter)),
      ...(failedRequests === undefined
        ? []
        : [this.#formatItem("-", failures, String(failedRequests))]),
      this.#formatItem("-", words.hints, String(this.#hintsShown)),
      risky.length === 0 ? `- ${words.noRisk}` : `\n${words.risky}`,
      ...risky.flatMap(({ line, harms, failedRequests: count }) => [
        `- ${line}`,
        ...harms.map((harm) => `  ${words.undone(harm[locale])}`),
        ...(count > 0 ? [`  ${words.failedAfter(count)}`] : []),
      ]),
    ].join("\n");
  }

  #formatGoal(index: number, reached: number): string {
    const { done, open } = consoleWords[this.#locale].missions;
    const text = this.variant.goals[index]!.text[this.#locale];
    return index < reached ? this.#formatItem("✓", done, text) : this.#formatItem("○", open, text);
  }

  #formatItem(mark: string, label: string, text: string): string {
    return `${mark} ${label}${this.#locale === "zh" ? "：" : ": "}${text}`;
  }
}
