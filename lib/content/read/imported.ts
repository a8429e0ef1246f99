/** The folder in which the import keeps the components, data and partials of MDX notes. */
export const importedFolder = "content/_imported";
