export { pullRequest, sampleRepo } from "../project";
