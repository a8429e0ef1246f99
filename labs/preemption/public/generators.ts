export { experiment, type Workload } from "../scenes/shared/experiment";
