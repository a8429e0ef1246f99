export { MapCycleState } from "../framework/cycle_state";
export { default as scores } from "../scenes/scores";
export { default as spread } from "../scenes/spread";
