export { default as routes } from "../scenes/routes";
