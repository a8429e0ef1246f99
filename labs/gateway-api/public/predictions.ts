export { newRoute, newServices, newSnapshot } from "../play/fixtures";
export { evenRolls, responseTo, tally } from "../play/requests";
