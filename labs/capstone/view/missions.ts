/** The cluster's parts and missions, exported for the site. */
export { swappableParts } from "../live/swappable-parts";
export { missionsFor } from "../missions/missions";
export { missionLab, recordingFile } from "../missions/verification";
