export { decide } from "../scenes/shared/cluster";
