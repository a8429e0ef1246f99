/** What the site needs to know about missions. */
export { missionsFor } from "../missions/missions";
export { missionLab, recordingFile } from "../missions/verification";
