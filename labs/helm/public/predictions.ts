export { examples, renderInputs } from "../figure";
