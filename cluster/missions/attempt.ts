import { labOfBug, type Goal, type MissionEvent, type Rule } from "@/lib/contract/mission";
import { secondsAllowed } from "@/lib/contract/mission-deadline";
import type { Diagnosis } from "@/lib/contract/mission-diagnosis";
import type { RerunPhase } from "@/lib/contract/mission-prevention";
import type { FixSummary, FixReviewStatus } from "@/lib/contract/fix-review";
import type { Variant } from "@/lib/contract/mission-variant";
import type { Text } from "@/lib/contract/text";
import type { Resource } from "@/cluster/tools/kubectl/api";
import { duration } from "@/cluster/basics/duration";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { LiveCluster } from "../live/live-cluster";
import { EvidenceLog } from "./evidence";
import { Explainer } from "./explanation";
import { Expressions } from "./expressions";
import type { HiddenCommands } from "./setup";
import { ObjectFinder } from "./object-finder";
import { RerunWatcher } from "./rerun";
import { FixReviewer, type CommandObserver, type Terminal } from "./fix-review/reviewer";
import { Visitors } from "./visitors";

export interface Grade {
  readonly verdict: "open" | "passed" | "failed";
  /** How many goals have been reached. It drops when a goal that is no step stops holding. */
  readonly reached: number;
  /** The index of the rule that was broken. */
  readonly broken?: number;
  /** Names the objects or requests that broke it. */
  readonly brokenBy?: Text | undefined;
  readonly review?: FixReviewStatus | undefined;
  /** Once a review has accepted the fix. */
  readonly summary?: FixSummary | undefined;
  /** The phase of a rerun, whose verdict stays `open`. */
  readonly rerun?: RerunPhase;
  /** The student's diagnosis. The grade never says whether it is right. */
  readonly diagnosis?: Diagnosis | undefined;
  /** The mission is complete, but the attempt is not handed in until the student confirms a diagnosis. */
  readonly awaitsDiagnosis?: boolean;
}

interface Stage {
  readonly kit: ClusterBundle;
  readonly live: LiveCluster;
  /** The built-in types, as discovery lists them. */
  readonly resources: readonly Resource[];
  readonly hidden: HiddenCommands;
  readonly terminal: Terminal;
  /** The student's files. */
  readonly files: Pick<ReadonlyMap<string, string>, "get">;
}

const maxOutputLength = 50_000;
const checkPeriod = 1_000;

/** Plays a mission's events and traffic, and grades it once every virtual second. It judges the cluster's state, and not the commands that led there. */
export class Attempt {
  /** When all goals were first reached, in virtual ms since the start. */
  fixedAfter: number | undefined;
  /** The number of goals that held at the first check. */
  reachedAtStart: number | undefined;
  readonly mission: Variant;
  readonly objects: ObjectFinder;
  readonly visitors: Visitors;
  readonly expressions: Expressions;
  readonly reviewer: FixReviewer | undefined;
  readonly rerun: RerunWatcher | undefined;
  /** Only if the mission asks for a diagnosis. */
  readonly evidence: EvidenceLog | undefined;
  #grade: Grade = { verdict: "open", reached: 0 };
  readonly #live: LiveCluster;
  readonly #explainer: Explainer;
  readonly #start: number;
  /** Steps that have been reached. */
  readonly #reachedSteps = new Set<Goal>();
  /** Since when a goal has held, or a rule has not. */
  readonly #trueSince = new Map<Goal | Rule, number>();
  /** The student's commands and their output since the last goal was reached. */
  readonly #commands = new Set<{ readonly line: string; output: string }>();
  #mostReached = 0;
  /** Rules that the review itself has broken. Each counts again once it holds. */
  readonly #excusedRules = new Set<Rule>();
  /** Virtual ms during which the goals held and only the review was left. A time limit does not count them. */
  #reviewTime = 0;
  #checkedAt = 0;

  constructor(mission: Variant, { kit, live, resources, hidden, terminal, files }: Stage) {
    this.mission = mission;
    this.evidence = mission.asksDiagnosis ? new EvidenceLog(mission) : undefined;
    this.#live = live;
    this.#start = live.sim.now;
    const objects = (this.objects = new ObjectFinder(live, resources));
    const isOver = () => this.grade.verdict !== "open";
    const visitors = (this.visitors = new Visitors({ live, objects, hidden, isOver }));
    const elapsed = () => Math.floor((this.elapsed - this.#reviewTime) / 1000);
    const output = () => [...this.#commands].map((command) => command.output).join("");
    const edited = () =>
      mission.bugs.every((bug) => live.replacements[labOfBug(bug)] !== kit.bugs[bug]);
    this.expressions = new Expressions(kit, {
      objects,
      visitors,
      faults: live.faults,
      elapsed,
      output,
      edited,
      file: (name) => files.get(name) ?? "",
      isRunning: (name) => live.cluster.process(name).running,
      statsOf: live.cluster.statsOf,
      envOf: (node, id) => live.cluster.machines.get(node)?.shells.envOf(id),
    });
    for (const [name, traffic] of Object.entries(mission.traffic)) visitors.send(name, traffic);
    this.#explainer = new Explainer(this.expressions, mission.traffic, visitors.results);
    this.reviewer =
      mission.review &&
      new FixReviewer(mission, mission.review, {
        live,
        hidden,
        visitors,
        terminal,
        expressions: this.expressions,
        explainer: this.#explainer,
        reopenGoals: () => {
          this.#trueSince.clear();
          visitors.resetStreaks();
        },
        openGoal: () => mission.goals[this.#countReached()],
        onEnd: () => {
          for (const rule of mission.rules) this.#excusedRules.add(rule);
          if (this.reviewer?.summary) this.#grade = { ...this.#grade, verdict: "passed" };
        },
      });
    if ([...mission.goals, ...mission.rules].some(({ check }) => check?.includes("lostWrites")))
      visitors.writeReceipts();
    const holds = (expression: string) => this.expressions.holds(expression);
    this.rerun = mission.rerun && new RerunWatcher(mission, mission.rerun, live, hidden, holds);
    for (const event of mission.events)
      void this.#waitForEvent(event).then(() => hidden.script(event.run));
    void this.#keepChecking();
  }

  get grade(): Grade {
    if (this.rerun) return { ...this.#grade, rerun: this.rerun.phase };
    const { status: review, summary } = this.reviewer ?? {};
    const grade = review ? { ...this.#grade, review, summary } : this.#grade;
    if (!this.evidence) return grade;
    const { diagnosis } = this.evidence;
    const isConfirmed = diagnosis !== undefined && !diagnosis.isDraft;
    return { ...grade, diagnosis, awaitsDiagnosis: grade.verdict === "passed" && !isConfirmed };
  }

  /** Whether the student has nothing left to do. */
  get isFinished(): boolean {
    const { verdict, awaitsDiagnosis } = this.grade;
    return verdict === "passed" && !awaitsDiagnosis;
  }

  /** Whether all goals hold, and the review has yet to give its verdict. */
  get isUnderFixReview(): boolean {
    const { verdict, reached, review } = this.grade;
    const isPending = review !== undefined && review.state !== "objected";
    return verdict === "open" && reached === this.mission.goals.length && isPending;
  }

  /** Virtual ms since the mission began. */
  get elapsed(): number {
    return this.#live.sim.now - this.#start;
  }

  /** The time on the cluster's clock at which a rule about `elapsed` breaks, if there is one. */
  get deadline(): number | undefined {
    const seconds = secondsAllowed(this.mission.rules);
    return seconds && this.#start + this.#reviewTime + seconds * 1_000;
  }

  /** Call it when the student starts a command. It returns the callbacks for the command's output and effects. */
  noteCommand(line: string): Partial<CommandObserver> & { onOutput(text: string): void } {
    // Goals match `kubectl`, so the alias `k` is spelled out.
    const command = { line: line.replace(/(?<=^|[|&;(])\s*k(?= )/g, "kubectl"), output: "" };
    this.#commands.add(command);
    const review = this.reviewer?.noteCommand(line, () => this.elapsed);
    const evidence = this.evidence?.noteCommand(line);
    const onOutput = (text: string) => {
      // A command that is still running counts for the next goal too.
      this.#commands.add(command);
      command.output = (command.output + text).slice(-maxOutputLength);
      evidence?.onOutput(text);
    };
    return {
      ...review,
      onOutput,
      onChange() {
        review?.onChange();
        evidence?.onChange();
      },
      onReturn() {
        review?.onReturn();
        evidence?.onReturn();
      },
    };
  }

  /** Also called after each command, so that goals are reached while the clock is paused. */
  check(): void {
    if (this.rerun) return this.rerun.check();
    const { goals, rules } = this.mission;
    if (this.#grade.verdict !== "open") return;
    if (this.#grade.reached === goals.length && this.reviewer)
      this.#reviewTime += this.elapsed - this.#checkedAt;
    this.#checkedAt = this.elapsed;
    if (this.reviewer?.isRunning) return;
    const broken = rules.findIndex((rule) => this.#isBroken(rule));
    if (broken >= 0) {
      const brokenBy = this.#explainer.explain(rules[broken]!.check);
      this.#grade = { verdict: "failed", reached: this.#grade.reached, broken, brokenBy };
      this.#live.sim.note(`Rule broken: ${rules[broken]?.text.en}`);
      return;
    }
    const reached = this.#countReached();
    this.reachedAtStart ??= reached;
    if (reached > this.#mostReached) {
      this.#mostReached = reached;
      for (const command of this.#commands) command.output = "";
      this.#commands.clear();
    }
    const isFixed = reached > 0 && reached === goals.length;
    if (isFixed) this.fixedAfter ??= this.elapsed;
    this.evidence?.noteGoals(isFixed);
    this.#grade = { verdict: isFixed && !this.reviewer ? "passed" : "open", reached };
    this.reviewer?.update(isFixed, this.elapsed);
  }

  #isBroken(rule: Rule): boolean {
    if (rule.repairable && this.reviewer) return false;
    const holds = this.expressions.holds(rule.check);
    if (holds) this.#excusedRules.delete(rule);
    return this.#hasLasted(rule, !holds && !this.#excusedRules.has(rule), rule.grace);
  }

  #countReached(): number {
    const { goals } = this.mission;
    let reached = 0;
    while (reached < goals.length && this.#isReached(goals[reached]!)) reached++;
    for (const later of goals.slice(reached + 1)) this.#trueSince.delete(later);
    return reached;
  }

  #isReached(goal: Goal): boolean {
    if (this.#reachedSteps.has(goal)) return true;
    const { check, ran, output } = goal;
    const isAboutCommand = (ran ?? output) !== undefined;
    const matches = (pattern = "", text: string) => new RegExp(pattern, "m").test(text);
    const holds =
      (!isAboutCommand ||
        [...this.#commands].some((one) => matches(ran, one.line) && matches(output, one.output))) &&
      (check === undefined || this.expressions.holds(check));
    if (!this.#hasLasted(goal, holds, goal.for)) return false;
    if (isAboutCommand || (goal.step ?? this.mission.kind === "try-it"))
      this.#reachedSteps.add(goal);
    return true;
  }

  #hasLasted(goalOrRule: Goal | Rule, isTrue: boolean, time = "0s"): boolean {
    if (!isTrue) this.#trueSince.delete(goalOrRule);
    else if (!this.#trueSince.has(goalOrRule)) this.#trueSince.set(goalOrRule, this.elapsed);
    return isTrue && this.elapsed - this.#trueSince.get(goalOrRule)! >= duration(time);
  }

  async #waitForEvent({ at = "0s", when }: MissionEvent): Promise<void> {
    const { clock } = this.#live.sim;
    if (this.rerun) await this.rerun.triggered;
    await clock.sleep(duration(at));
    while (when && !this.expressions.holds(when)) await clock.sleep(checkPeriod);
  }

  async #keepChecking(): Promise<void> {
    while (this.grade.verdict === "open") {
      this.check();
      await this.#live.sim.clock.sleep(checkPeriod);
    }
  }
}
