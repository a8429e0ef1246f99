export { pod } from "../behaviours/manifests";
export { default as victims } from "../scenes/victims";
