export { default as outage } from "../scenes/outage";
export { startFleet } from "../scenes/shared/fleet";
export { default as zones } from "../scenes/zones";
