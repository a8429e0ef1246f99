export { LockPlay } from "../play";
