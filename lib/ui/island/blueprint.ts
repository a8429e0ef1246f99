import { Fragment, isValidElement, type ReactNode } from "react";
import type { IslandPlace, Props } from "@/lib/contract/text-bundle";

/**
 * Describes an island's elements as data. The browser creates them in one step, so a component can
 * inspect and clone its children, as it could in plain MDX.
 */
export type ElementDescription =
  | {
      readonly path: string;
      readonly props?: Props;
      readonly children: readonly ElementDescription[];
    }
  | {
      readonly tag: string;
      readonly props: Props;
      readonly children: readonly ElementDescription[];
    }
  | { readonly rendered: ReactNode };

/** The props of `<Island>` in a compiled text. */
export interface CompiledIsland extends IslandPlace {
  readonly children?: ReactNode;
}

/** @param islandType the component with which nested islands were created */
export function describeChildren(node: ReactNode, islandType: unknown): ElementDescription[] {
  if (node === undefined) return [];
  if (Array.isArray(node)) return node.flatMap((child) => describeChildren(child, islandType));
  if (!isValidElement<CompiledIsland>(node)) return [{ rendered: node }];
  const { children: inner, ...props } = node.props;
  const children = describeChildren(inner, islandType);
  if (node.type === Fragment) return children;
  if (node.type === islandType && !props.browserOnly) return [{ path: props.path, children }];
  return [typeof node.type === "string" ? { tag: node.type, props, children } : { rendered: node }];
}
