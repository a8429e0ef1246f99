/** A browser's reader view keeps a page's markup, and drops its style sheets and controls. */
import type { ComponentProps, ReactNode } from "react";

/**
 * A picture or a row of controls, which makes no sense without its styles. Reader views leave out
 * an <aside>. To screen readers, it is an ordinary box.
 */
export function OutsideReaderView(props: ComponentProps<"aside">): ReactNode {
  return <aside role="none" {...props} />;
}

/**
 * Reader views judge an element by the words in its class and id. This class marks the lesson's own
 * text, so that a heading with an id such as "tags" or "related" is not taken for clutter.
 */
export const readerContent = "lesson-content";
