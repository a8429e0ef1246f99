/** Turns the drafts that a story has collected into numbered steps with a summary. */
import type { Text } from "@/lib/contract/text";
import type { Request, Tracked } from "@/cluster/live/causes/facts";
import type { Kit } from "@/cluster/live/linker/kit";
import { refOf } from "./archive";
import { lessonOn } from "./components";
import type { Explanation, Root, Seen, SourceLine, Step } from "./explanation";
import { candidates, rootSentence } from "./root-sentences";
import { sourceOf } from "./source-lines";
import type { Causes, Draft, Story } from "./story";
import { groupedBy } from "./words";
import { bindingDecision, choiceOf, describeWrite, seenBy } from "./write-words";

/** The arguments of `Story.finish`. */
interface Conclusion {
  readonly question: string;
  readonly of: Tracked | undefined;
  readonly headline: Text;
  readonly answers: Causes;
  readonly stated: Draft | undefined;
}

export function assemble(
  story: Story,
  kit: Kit,
  drafts: Iterable<Draft>,
  { question, of, headline, answers, stated }: Conclusion,
): Explanation {
  const ordered = withCauses([...drafts].sort((a, b) => a.time - b.time));
  const numberOf = (draft: Draft) => ordered.indexOf(draft) + 1;
  const given = answers.filter((one) => !!one);
  const relevant = withCauses(given).sort((a, b) => numberOf(a) - numberOf(b));
  const certain = new Set(withCauses(given, ({ kind }) => kind !== "unknown"));
  const starts = relevant.filter(({ kind, command }) => command && kind !== "action");
  const roots = starts.flatMap((draft): Root[] =>
    (draft.fields.size > 0 ? [...draft.fields] : [undefined]).map((field) => ({
      step: numberOf(draft),
      object: draft.of && refOf(draft.of),
      field,
      command: draft.command,
      isCertain: certain.has(draft) && (field === undefined || draft.certainFields.has(field)),
    })),
  );
  const blamed = starts.filter((draft) =>
    roots.some(({ step, isCertain }) => isCertain && step === numberOf(draft)),
  );
  const sameness = ({ command, of, certainFields }: Draft) =>
    `${command} ${of?.uid} ${[...certainFields].join()}`;
  const isDeepest = ({ kind, causes }: Draft) =>
    kind === "finding" && withCauses([...causes]).every((one) => one.kind !== "finding");
  const reasons = relevant.filter((one) => one.kind === "unknown" || isDeepest(one));
  // Where the chain is long, the headline's own causes bridge the gap to its beginning.
  const next = given.flatMap(({ causes }) =>
    [...causes].filter(
      ({ kind }) => kind === "finding" || (kind === "action" && causes.size === 1),
    ),
  );
  // An unknown step makes sense only after the finding that it fails to explain.
  const unexplained = relevant.filter(
    ({ kind, causes }) => kind === "finding" && [...causes].some((one) => one.kind === "unknown"),
  );
  const bridge = [...next.slice(0, 3), ...unexplained.slice(0, 2)];
  const steps = ordered.map((draft) => stepOf(story, kit, draft, numberOf));
  const texts = [
    headline,
    ...(stated ? [steps[numberOf(stated) - 1]!.text] : []),
    ...[...bridge, ...reasons.reverse().slice(0, 6)].map(({ text }) => text!),
  ];
  return {
    question,
    time: story.moment.time,
    object: of && refOf(of),
    summary: [
      ...new Map(texts.map((text) => [text.en, text])).values(),
      ...[...groupedBy(blamed, sameness).values()]
        .map((group) => group.at(-1)!)
        .slice(-5)
        .map((draft, i) => rootSentence(story, draft, numberOf(draft), i > 0)),
      ...candidates(
        story,
        roots.filter(({ isCertain }) => !isCertain),
      ),
    ],
    steps,
    roots,
    isComplete: ordered.every(({ kind }) => kind !== "unknown"),
    isSilent:
      (!of || relevant.some(({ kind }) => kind === "unknown")) &&
      relevant.every(
        (one) => one.kind === "unknown" || (given.includes(one) && one.kind !== "write"),
      ),
  };
}

function stepOf(story: Story, kit: Kit, draft: Draft, numberOf: (draft: Draft) => number): Step {
  const { kind, time, component, of, version, request, command, reason } = draft;
  const decision = draft.decision ?? (request && of && bindingDecision(request, of));
  const written = version && describeWrite(story, draft, version);
  const topic = draft.topic ?? written?.topic ?? component?.topic;
  const seen: Seen[] = request ? seenBy(story, request, version) : [];
  return {
    number: numberOf(draft),
    time,
    kind,
    ...(component && {
      component: { id: component.id, name: component.name, process: component.process },
    }),
    object: of && refOf(of),
    text: written?.text ?? draft.text!,
    details: [...(written?.details ?? []), ...draft.details],
    command,
    ...(reason && { reason }),
    ...(decision && { choice: choiceOf(decision) }),
    seen,
    ...(written && { wrote: written.wrote }),
    causes: [...draft.causes].map(numberOf).sort((a, b) => a - b),
    lesson: topic && lessonOn(topic),
    source: sourceLineOf(kit, request),
  };
}

function sourceLineOf(kit: Kit, request: Request | undefined): SourceLine | undefined {
  const { stack, replacements = {} } = request ?? {};
  return stack ? sourceOf(stack, kit.table, replacements) : undefined;
}

/**
 * The drafts and all their causes, each after its own causes.
 * @param isFollowed whether a draft's causes count
 */
function withCauses(drafts: readonly Draft[], isFollowed = (_draft: Draft) => true): Draft[] {
  const [visited, ordered] = [new Set<Draft>(), [] as Draft[]];
  const visit = (draft: Draft): void => {
    if (visited.has(draft)) return;
    visited.add(draft);
    if (isFollowed(draft)) for (const cause of draft.causes) visit(cause);
    ordered.push(draft);
  };
  drafts.forEach(visit);
  return ordered;
}
