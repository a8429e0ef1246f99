export { default as secondRound } from "../scenes/second-round";
