import { Children, cloneElement, isValidElement, type ReactElement, type ReactNode } from "react";
import { readTolerance, toReplyTarget } from "@/lib/contract/numeric-answer";
import type { PredictionKind } from "@/lib/contract/prediction";
import { inlineMarkup } from "../mdx/inline-markup";
import type { MdxMessages } from "../mdx/messages";
import type { PredictionView } from "./types";

/** The properties of `<Predict>`. lib/content/mdx/prediction-parts.ts has arranged its children. */
export interface PredictProps {
  readonly id: string;
  readonly kind?: PredictionKind;
  readonly answer: string;
  readonly tolerance?: string;
  readonly unit?: string;
  readonly run?: string;
  readonly children: ReactNode;
}

type Part = ReactElement<{
  "data-part"?: string;
  value?: string;
  label?: string;
  to?: string;
  children?: ReactNode;
}>;

export function predictionView(props: PredictProps, messages: MdxMessages): PredictionView {
  const { id, kind = "choice", answer, tolerance, unit, run } = props;
  const parts = Children.toArray(props.children).filter((child): child is Part =>
    isValidElement(child),
  );
  const part = (name: string) => parts.find((each) => each.props["data-part"] === name);
  const { how, codeOutput, ...strings } = messages.predict;
  const caption = run ? codeOutput : messages.simulatedOutput;
  const result = withTitle(part("result")?.props.children, caption);
  return {
    id,
    kind,
    unit,
    answer: answer.trim(),
    tolerance: readTolerance({ answer, tolerance }, unit),
    question: [part("question"), part("commands")],
    choices: parts.flatMap(({ props: { value, label } }) =>
      value === undefined ? [] : { value: value.trim(), label: inlineMarkup(label ?? value) },
    ),
    replies: parts.flatMap(({ props: { value, to = value, children } }) =>
      to === undefined || !children ? [] : { to: toReplyTarget(kind, to), text: children },
    ),
    outcome: (
      <>
        {result}
        {part("explanation")}
      </>
    ),
    strings: { ...strings, how: how[kind] },
  };
}

/** The highlighter wraps a code block in a fragment. */
function withTitle(blocks: ReactNode, title: string): ReactNode {
  return Children.map(blocks, (block) => {
    if (!isValidElement<{ "data-title"?: string; children?: ReactNode }>(block)) return block;
    return "data-language" in block.props
      ? cloneElement(block, { "data-title": title })
      : withTitle(block.props.children, title);
  });
}
