/** A finale's texts, parts and chapters. They are plain data, which the route passes to the browser. */
import type { FinaleId } from "@/lib/contract/finale";
import type { SceneDefinition } from "@/lib/contract/scene";
import type { Text } from "@/lib/contract/text";
import type { Stop } from "./protocol";

/** A component that the student can have written. */
export interface Part {
  readonly id: string;
  /** The name as it appears inside a sentence. */
  readonly name: Text;
  /** An English sentence has no article before such a name. */
  readonly isProperName?: boolean;
  /** Its job in a cluster. */
  readonly role: Text;
  /** By lab, the files whose decisions the finale shows. */
  readonly files: Readonly<Record<string, readonly string[]>>;
  /** Where the picture draws it. */
  readonly places: readonly string[];
  /** The same component in Go, at the version that the lessons cite, if they cite one. */
  readonly upstream: { readonly name: string; readonly url: string };
}

export interface ChapterOutline {
  readonly id: string;
  readonly label: Text;
  /** Whether the student breaks something in it. */
  readonly isFault?: boolean;
  /** Says when it can be played, if that is not always. */
  readonly condition?: Text;
}

/** The id of each finale's first chapter, which boots the cluster. */
export const firstChapter = "apply";

export interface FinaleOutline {
  readonly id: FinaleId;
  readonly title: Text;
  /** The page's description. */
  readonly summary: Text;
  /** The text before the first command. */
  readonly intro: Text;
  /** The text above the list of parts, at the end. */
  readonly closing: Text;
  /** The first chapter's command. */
  readonly command: string;
  /** The picture. */
  readonly setting: Pick<SceneDefinition, "layout" | "phone" | "places" | "links">;
  /** The state of the places before the first command. */
  readonly initial?: Stop["places"];
  readonly parts: readonly Part[];
  readonly chapters: readonly ChapterOutline[];
  /** Ways to continue outside the course. Without them, the page offers the free cluster. */
  readonly onward?: readonly OnwardStep[];
}

/** It links to a lesson, which has the commands together with their setup. */
export interface OnwardStep {
  readonly title: Text;
  readonly say: Text;
  readonly link: { readonly label: Text; readonly lesson: string; readonly section: string };
}

export const linkUpstream = (
  repository: string,
  version: string,
  path: string,
): Part["upstream"] => ({
  name: `${repository} · ${path.split("/").at(-1)}`,
  url: `https://github.com/${repository}/blob/${version}/${path}`,
});

export const labsOf = ({ files }: Part): string[] => Object.keys(files);

export const partOf = ({ parts }: FinaleOutline, lab: string): Part | undefined =>
  parts.find(({ files }) => lab in files);
