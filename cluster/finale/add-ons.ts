/** The students' programs that are no part of Kubernetes, and that `reconcile cluster` installs beside it. */
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { Replacements } from "@/cluster/live/linker/link";
import type { Session } from "@/cluster/session/session";
import type { Text } from "@/lib/contract/text";
import { operatorAddOn } from "./operator/add-on";

export interface AddOn {
  /** The lab in which students write it. */
  readonly lab: string;
  /** A manifest with which to try it. */
  readonly example: { readonly name: string; readonly text: string };
  readonly words: Readonly<Record<keyof Text, { absent: string; ready(example: string): string }>>;
  attach(session: Session, kit: ClusterBundle): AttachedAddOn;
}

export interface AttachedAddOn {
  /**
   * Installs it once the student has its lab, and restarts it when its code changes. Returns the names
   * of the restarted processes. If the new code can't be loaded, it throws and changes nothing.
   */
  use(parts: Replacements): string[];
}

export const addOns: readonly AddOn[] = [operatorAddOn];
