/**
 * The breakpoints of a figure's frame in a lesson's column, in rem. A figure reserves one height
 * for each. They are the widths of common phones, and a few more.
 */
export const columnSteps = [0, 20.25, 21.25, 22, 22.875, 23.5, 24.375, 27, 33, 37] as const;
/** The same for a figure that takes the page's width. */
export const pageSteps = [53, 60, 67, 73] as const;
/** Keep in step with figure-frame.module.css. */
export const roomSteps = [...columnSteps, ...pageSteps] as const;
