export { sendFigure } from "../figure";
