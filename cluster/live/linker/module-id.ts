/** The id of a reference's file in the cluster bundle. @param file its name without the extension */
export const moduleId = (lab: string, file: string): string => `labs/${lab}/solution/${file}`;
