/** What the site needs to know about the cluster. */
export { swappableParts } from "../live/swappable-parts";
export { missionsFor } from "../missions/missions";
export { missionLab, recordingFile } from "../missions/verification";
