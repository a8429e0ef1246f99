/** JavaScript cannot tell a proxy from an object, and any look at one may run its traps. */
const targets = new WeakMap<object, object>();

/** Makes the realm remember each proxy's target. Call this before the lab's bundle is evaluated. */
export function trackProxies(): void {
  const { revocable } = Proxy;
  Proxy.revocable = (target, handler) => {
    const made = revocable(target, handler);
    targets.set(made.proxy, target);
    return made;
  };
  globalThis.Proxy = new Proxy(Proxy, {
    construct(Original, [target, handler]: [object, ProxyHandler<object>]) {
      const proxy = new Original(target, handler);
      targets.set(proxy, target);
      return proxy;
    },
  });
}

/** Returns the innermost target of a proxy, and any other object as it is. */
export function unwrapProxy(value: object): object {
  let inner = value;
  for (let target = targets.get(inner); target; target = targets.get(inner)) inner = target;
  return inner;
}
