/** The stack sizes for recursion in QuickJS. A plain call takes about 250 bytes of the guest's. */

/** The guest's limit in the engine's thread. It allows about as many nested calls as V8 does. */
export const deepStackBytes = 3 * 2 ** 20;

/** The guest's limit in any other thread, whose own stack may be as small as 1 MB. */
export const shallowStackBytes = 256 * 2 ** 10;

/** The stack that the build gives the module. The engine needs some of it beyond the limit. */
export const reservedStackBytes = deepStackBytes + 128 * 2 ** 10;

/**
 * The engine's frames are also on its thread's stack, where they take up to five times as much. So
 * the guest reaches its limit first, and deep recursion is an error that it can catch.
 */
export const threadStackMb = 48;
