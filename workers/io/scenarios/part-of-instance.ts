// Through `source.ts`, which the built worker loads only for a scenario in the short form.
export { partOfInstance, partsByNode } from './short/source.ts';
