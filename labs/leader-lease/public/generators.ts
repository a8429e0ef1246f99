export { Election } from "../play";
