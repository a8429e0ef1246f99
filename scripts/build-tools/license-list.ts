/** Adds the licenses and the bill of materials to Next's standalone folder. */
import { root } from "../launcher/root.mjs";
import { standalone } from "./standalone";
import { writeThirdPartyFiles } from "./third-party";

writeThirdPartyFiles(root, standalone);
