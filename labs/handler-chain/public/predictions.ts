export { default as timeout } from "../scenes/timeout";
