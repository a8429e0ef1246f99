/** The students' package requests a mission's parts as its page does: each when it is needed, and none is kept. */
import type { MissionParts } from "@/lib/contract/mission";
import { fetchSiteIndex, requireConnection } from "../../shared/student/cluster-download";
import { ask, UnknownRoute } from "../../shared/student/site";
import type { MissionSource } from "./mission-source";

export const missionSource: MissionSource = {
  list: async () => (await fetchSiteIndex(requireConnection())).missions,

  async open(id, locale) {
    const connection = requireConnection();
    const { languages } = await fetchSiteIndex(connection);
    const language = languages.includes(locale) ? locale : languages[0];
    const load = <Name extends keyof MissionParts>(name: Name) =>
      ask<MissionParts[Name]>(
        connection,
        `/${language}/missions/${encodeURIComponent(id)}/${name}.json`,
      );

    try {
      const mission = await load("mission");
      return { mission, loadHints: () => load("hints"), loadAnswer: () => load("answer") };
    } catch (error) {
      if (error instanceof UnknownRoute) return undefined;
      throw error;
    }
  },
};
