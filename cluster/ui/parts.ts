/** Pages list the labs that have a part in the cluster. */
export { linkedLabs, swappableParts } from "../live/swappable-parts";
/** The page of a lab says what its code does in the cluster. */
export { showcaseOf } from "./showcase/showcases";
/** Pages name the lessons that the steps of `why` link to. */
export { linkedLessons } from "@/cluster/tools/why/components";
