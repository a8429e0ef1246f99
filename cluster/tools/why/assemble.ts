/** Turns the pending steps that a builder has collected into numbered steps with a summary. */
import type { Text } from "@/lib/contract/text";
import type { Request, TrackedObject } from "@/cluster/live/causes/facts";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { refOf } from "./archive";
import { lessonOn } from "./components";
import type { Explanation, Root, ObservedVersion, SourceLine, Step } from "./explanation";
import { describeCandidates, rootSentence } from "./root-sentences";
import { sourceOf } from "./source-lines";
import type { Causes, PendingStep, ExplanationBuilder } from "./explanation-builder";
import { groupedBy } from "./words";
import { bindingDecision, choiceOf, describeWrite, seenBy } from "./write-words";

/** The arguments of `ExplanationBuilder.finish`. */
interface Conclusion {
  readonly question: string;
  readonly tracked: TrackedObject | undefined;
  readonly headline: Text;
  readonly answers: Causes;
  readonly stated: PendingStep | undefined;
}

export function assemble(
  builder: ExplanationBuilder,
  bundle: ClusterBundle,
  pendingSteps: Iterable<PendingStep>,
  { question, tracked, headline, answers, stated }: Conclusion,
): Explanation {
  const ordered = withCauses([...pendingSteps].sort((a, b) => a.time - b.time));
  const numberOf = (step: PendingStep) => ordered.indexOf(step) + 1;
  const answerSteps = answers.filter((one) => !!one);
  const relevant = withCauses(answerSteps).sort((a, b) => numberOf(a) - numberOf(b));

  // A step is certain if an answer leads to it without passing through an unknown step.
  const certain = new Set(withCauses(answerSteps, ({ kind }) => kind !== "unknown"));
  const commandSteps = relevant.filter(({ kind, command }) => command && kind !== "action");
  const roots = commandSteps.flatMap((step): Root[] =>
    (step.fields.size > 0 ? [...step.fields] : [undefined]).map((field) => ({
      step: numberOf(step),
      object: step.tracked && refOf(step.tracked),
      field,
      command: step.command,
      isCertain: certain.has(step) && (field === undefined || step.certainFields.has(field)),
    })),
  );
  const blamed = commandSteps.filter((pending) =>
    roots.some(({ step, isCertain }) => isCertain && step === numberOf(pending)),
  );

  const duplicateKeyOf = ({ command, tracked, certainFields }: PendingStep) =>
    `${command} ${tracked?.uid} ${[...certainFields].join()}`;
  const isDeepestFinding = ({ kind, causes }: PendingStep) =>
    kind === "finding" && withCauses([...causes]).every((one) => one.kind !== "finding");
  const reasons = relevant.filter((one) => one.kind === "unknown" || isDeepestFinding(one));

  // Where the chain is long, the headline's own causes bridge the gap to its beginning.
  const directCauses = answerSteps.flatMap(({ causes }) =>
    [...causes].filter(
      ({ kind }) => kind === "finding" || (kind === "action" && causes.size === 1),
    ),
  );
  // An unknown step makes sense only after the finding that it fails to explain.
  const unexplained = relevant.filter(
    ({ kind, causes }) => kind === "finding" && [...causes].some((one) => one.kind === "unknown"),
  );
  const bridge = [...directCauses.slice(0, 3), ...unexplained.slice(0, 2)];

  const steps = ordered.map((step) => stepOf(builder, bundle, step, numberOf));
  const texts = [
    headline,
    ...(stated ? [steps[numberOf(stated) - 1]!.text] : []),
    ...[...bridge, ...reasons.reverse().slice(0, 6)].map(({ text }) => text!),
  ];

  return {
    question,
    time: builder.moment.time,
    object: tracked && refOf(tracked),
    summary: [
      ...new Map(texts.map((text) => [text.en, text])).values(),
      ...[...groupedBy(blamed, duplicateKeyOf).values()]
        .map((group) => group.at(-1)!)
        .slice(-5)
        .map((step, i) => rootSentence(builder, step, numberOf(step), i > 0)),
      ...describeCandidates(
        builder,
        roots.filter(({ isCertain }) => !isCertain),
      ),
    ],
    steps,
    roots,
    isComplete: ordered.every(({ kind }) => kind !== "unknown"),
    isSilent:
      (!tracked || relevant.some(({ kind }) => kind === "unknown")) &&
      relevant.every(
        (one) => one.kind === "unknown" || (answerSteps.includes(one) && one.kind !== "write"),
      ),
  };
}

function stepOf(
  builder: ExplanationBuilder,
  bundle: ClusterBundle,
  step: PendingStep,
  numberOf: (step: PendingStep) => number,
): Step {
  const { kind, time, component, tracked, version, request, command, reason } = step;
  const decision = step.decision ?? (request && tracked && bindingDecision(request, tracked));
  const written = version && describeWrite(builder, step, version);
  const topic = step.topic ?? written?.topic ?? component?.topic;
  const seen: ObservedVersion[] = request ? seenBy(builder, request, version) : [];
  return {
    number: numberOf(step),
    time,
    kind,
    ...(component && {
      component: { id: component.id, name: component.name, process: component.process },
    }),
    object: tracked && refOf(tracked),
    text: written?.text ?? step.text!,
    details: [...(written?.details ?? []), ...step.details],
    command,
    ...(reason && { reason }),
    ...(decision && { choice: choiceOf(decision) }),
    seen,
    ...(written && { wrote: written.wrote }),
    causes: [...step.causes].map(numberOf).sort((a, b) => a - b),
    lesson: topic && lessonOn(topic),
    source: sourceLineOf(bundle, request),
  };
}

function sourceLineOf(bundle: ClusterBundle, request: Request | undefined): SourceLine | undefined {
  const { stack, replacements = {} } = request ?? {};
  return stack ? sourceOf(stack, bundle.table, replacements) : undefined;
}

/**
 * The steps and all their causes, each after its own causes.
 * @param isFollowed whether a step's causes count
 */
function withCauses(
  pendingSteps: readonly PendingStep[],
  isFollowed = (_step: PendingStep) => true,
): PendingStep[] {
  const visited = new Set<PendingStep>();
  const ordered: PendingStep[] = [];
  const visit = (step: PendingStep): void => {
    if (visited.has(step)) return;
    visited.add(step);
    if (isFollowed(step)) for (const cause of step.causes) visit(cause);
    ordered.push(step);
  };
  pendingSteps.forEach(visit);
  return ordered;
}
