const parameters = new URLSearchParams(globalThis.location?.search);

/** The embedding options in the URL: `?embed&metrics&theme=dark&lang=zh`. Null if the page is not embedded. */
export const embedding = parameters.has('embed')
  ? { metrics: parameters.has('metrics'), theme: parameters.get('theme'), language: parameters.get('lang') }
  : null;
