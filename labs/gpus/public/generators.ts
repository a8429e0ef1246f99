export { evaluate, gpuClass, island, newClaim, newNode, newSlice } from "../play/fixtures";
