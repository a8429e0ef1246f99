export { recover } from "../figure";
