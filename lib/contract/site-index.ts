import type { Mission } from "./mission";

export interface ListedMission extends Pick<Mission, "id" | "title" | "minutes"> {
  /** Whether it can be completed with a real client. */
  readonly isPlayable: boolean;
}

/** Tells the students' commands where a site has its cluster and its missions. It is the same for every visitor. */
export interface SiteIndex {
  /** A static site has no accounts and no API. */
  readonly isStatic: boolean;
  /** The course's languages. Each has the missions' files. */
  readonly languages: readonly string[];
  readonly cluster: {
    /** The path of its files, from the site's root. It changes whenever they do. */
    readonly path: string;
    /** A digest of the code that runs those files. The commands have their own copy of that code. */
    readonly engine: string;
  };
  readonly missions: readonly ListedMission[];
}
