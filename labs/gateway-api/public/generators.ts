export { newRoute, newServices, newSnapshot } from "../play/fixtures";
