export { default as expectations } from "../scenes/expectations";
