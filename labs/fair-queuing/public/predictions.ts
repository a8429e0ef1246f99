export { QueuePlay } from "../play";
