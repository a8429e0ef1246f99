export { Logs } from "../scenes/shared/logs";
