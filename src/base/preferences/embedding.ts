const parameters = new URLSearchParams(globalThis.location?.search);

/** What the address asks of a page inside another page's frame: `?embed&metrics&theme=dark&lang=zh`. Null outside. */
export const embedding = parameters.has('embed')
  ? { metrics: parameters.has('metrics'), theme: parameters.get('theme'), language: parameters.get('lang') }
  : null;
