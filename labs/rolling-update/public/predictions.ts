export { rolloutWithout, specWithout } from "../omissions";
export { losses } from "../play/load-balancer";
