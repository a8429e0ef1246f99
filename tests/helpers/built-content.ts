/** In tests, pages and routes read the built course. Compiling its sources would cost each file seconds. */
export { openBuilt as openForNextDev } from "@/lib/content/store/built";
