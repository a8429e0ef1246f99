import { Children, type ComponentType, Fragment, isValidElement, type ReactNode } from "react";
import * as jsxRuntime from "react/jsx-runtime";
import { isAuthoring } from "../files/authoring";
import type { CompiledMdx } from "../model/types";
import { textOf, withBlockKeys } from "./block-keys";

// Each component has other props. The content check has validated every use against its schema.
export type MdxComponentMap = Readonly<Record<string, ComponentType<never>>>;

/**
 * Renders compiled MDX, on the server. The code is the course's own, compiled by compile.ts: a function body that wants the
 * JSX runtime and returns a module whose default export is the text's component.
 */
export function renderMdx(text: CompiledMdx, components: MdxComponentMap): ReactNode {
  if (isAuthoring()) return withBlockKeys(componentOf(text)({ components }), components);
  return jsxRuntime.jsx(componentOf(text), { components });
}

/** A part of a text that starts with a second-level heading. The introduction and the footnotes have an empty heading. */
export interface MdxSection {
  readonly heading: string;
  readonly body: ReactNode[];
}

/** Renders compiled MDX like {@link renderMdx}, split at its second-level headings. */
export function renderMdxSections(text: CompiledMdx, components: MdxComponentMap): MdxSection[] {
  const root = componentOf(text)({ components });
  const isList = isValidElement<Parent>(root) && root.type === Fragment;
  const sections: MdxSection[] = [];
  for (const block of Children.toArray(isList ? root.props.children : root)) {
    const type = isValidElement(block) ? block.type : undefined;
    const isHeading = type === (components.h2 ?? "h2");
    if (isHeading || type === "section" || sections.length === 0)
      sections.push({ heading: isHeading ? textOf(block) : "", body: [] });
    sections.at(-1)?.body.push(block);
  }
  return sections;
}

interface Parent {
  readonly children?: ReactNode;
}

type TextComponent = (props: { components: MdxComponentMap }) => ReactNode;

function componentOf({ code }: CompiledMdx): TextComponent {
  const text = new Function(code)(jsxRuntime) as {
    default: TextComponent;
  };
  return text.default;
}
