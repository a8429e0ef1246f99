/** A lesson loads these only when it has something to show in them. */
export { ConsoleView } from "./console-view";
export { LineValues } from "./line-values";
