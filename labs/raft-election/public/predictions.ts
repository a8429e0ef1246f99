export { default as rejoin } from "../scenes/rejoin";
export { Trio, type Name } from "../scenes/shared/trio";
