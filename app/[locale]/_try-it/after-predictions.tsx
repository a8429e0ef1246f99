import { Children, cloneElement, isValidElement, type ReactNode } from "react";
import type { PredictProps } from "@/lib/ui/predict/view";
import styles from "./try-it.module.css";

const isPrediction = (node: ReactNode): boolean =>
  isValidElement<Partial<PredictProps>>(node) && node.props.answer !== undefined;

/** Puts the text after each `<Predict>` into one element, which the style sheet hides until the reader has answered. */
export function groupAfterPredictions(text: ReactNode): ReactNode {
  const nodes = Children.toArray(text);
  const restStart = nodes.findIndex(isPrediction) + 1;
  if (restStart === 0) return nodes.map(groupInside);

  return [
    ...nodes.slice(0, restStart).map(groupInside),
    <div key="rest" className={styles.rest}>
      {groupAfterPredictions(nodes.slice(restStart))}
    </div>,
  ];
}

function groupInside(node: ReactNode): ReactNode {
  if (!isValidElement<{ children?: ReactNode }>(node)) return node;
  const { children } = node.props;
  const hasElements = Children.toArray(children).some((child) => isValidElement(child));

  return hasElements ? cloneElement(node, {}, groupAfterPredictions(children)) : node;
}
