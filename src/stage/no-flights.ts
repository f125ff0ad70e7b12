/**
 * Stands in for d3-interpolate where d3-zoom loads it: for flights from one place to another, which this page has none
 * of. The build puts it in (vite.config.ts).
 */
function fly(): never {
  throw new Error('The picture does not fly on this page');
}

export { fly as interpolateZoom };
