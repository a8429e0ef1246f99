/** The first release's import path, which labs of other courses may use. */
export * from "../world/http/client";
