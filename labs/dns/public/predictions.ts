export { endpoint, headless, slice, zoneOf } from "../play/fixtures";
export { default as negative } from "../scenes/negative";
