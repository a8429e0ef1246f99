/** Tells the build which of the labs' files need special treatment for the cluster. */
import { linkedLabs } from "./swappable-parts";

/** A lab can't import a package. In the cluster, these files of the crd lab get a `RegExp` that works like Go's. */
export const patternModules = ["labs/crd/starter/keywords", "labs/crd/definition/metadata-rules"];

/**
 * Every browser gets these labs' references in compiled form. The cluster's kubectl has Helm's
 * templates, and a lesson's figure runs the pod doctor.
 */
export const compiledForBrowsers: readonly string[] = [...linkedLabs, "helm", "pod-doctor"];
