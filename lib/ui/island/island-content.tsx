import React, { type ReactElement, type ReactNode } from "react";
import { getBundleId, type IslandValues } from "@/lib/contract/text-bundle";
import type { Locale } from "@/lib/i18n/locales";
import { PartFailure } from "../loading/part-failure";
import type { ElementDescription } from "./blueprint";
import { createHost } from "./host";

export interface IslandContentProps {
  /** The bundle's URL on this page. */
  readonly script: string;
  readonly locale: Locale;
  readonly blueprint: ElementDescription;
  /** Is shown below the notice if the script cannot be loaded. */
  readonly fallback?: ReactNode;
}

const loads = new Map<string, Promise<unknown>>();
/** The islands of a text share its modules, and so its contexts and stores. */
const texts = new Map<string, IslandValues>();

export default function IslandContent(props: IslandContentProps): ReactNode {
  const { script, locale, blueprint, fallback } = props;
  const [, renderAgain] = React.useReducer((count: number) => count + 1, 0);
  // The server has run the script before it renders an island.
  if (typeof document !== "undefined") React.use(loadScript(script));
  const text = evaluateText(script, locale);
  if (text) return createNode(blueprint, text);
  function retry(): void {
    loads.delete(script);
    React.startTransition(renderAgain);
  }
  return (
    <>
      <PartFailure retry={retry} />
      {fallback}
    </>
  );
}

/** Resolves when the script has run or failed. */
function loadScript(src: string): Promise<unknown> {
  const load =
    loads.get(src) ??
    new Promise((resolve) => {
      const element = document.createElement("script");
      element.src = src;
      element.addEventListener("load", resolve);
      element.addEventListener("error", resolve);
      document.head.append(element);
    });
  loads.set(src, load);
  return load;
}

function evaluateText(script: string, locale: Locale): IslandValues | undefined {
  const key = `${locale} ${script}`;
  const run = globalThis.reconcileBundles?.[getBundleId(script)];
  if (run && !texts.has(key)) texts.set(key, run(createHost(locale)));
  return texts.get(key);
}

function createNode(blueprint: ElementDescription, text: IslandValues): ReactNode {
  if ("rendered" in blueprint) return blueprint.rendered;
  const children = blueprint.children.map((child) => createNode(child, text));
  if ("tag" in blueprint) return React.createElement(blueprint.tag, blueprint.props, ...children);
  const value = text[blueprint.path]!() as ReactElement;
  const isComplete = children.length === 0 && !blueprint.props;
  return isComplete ? value : React.cloneElement(value, blueprint.props, ...children);
}
