export * from "../starter/mounts";
