/**
 * A Turbopack loader for the server's copy of a file that has the tag `@browserOnlyImports`. The tag
 * promises that the file calls `import()` only in a browser, such as in an effect. Next would
 * otherwise compile all that code a second time, for a server that never runs it. That would take
 * its build from 72 to 83 s of processor time on Xeon cores.
 *
 * @param {string} source
 */
module.exports = (source) => source.replace(/\bimport\((?=\s*")/g, "$&/* turbopackIgnore: true */");
