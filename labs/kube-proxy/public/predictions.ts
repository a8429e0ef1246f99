export { packetWay } from "../figure";
export { default as connections } from "../scenes/connections";
