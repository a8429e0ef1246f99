/** Completes Next's standalone folder for the image and the package. A checkout's site finds these files in its own public/. */
import { copyToStandalone } from "./standalone";

copyToStandalone("public/_reconcile");
