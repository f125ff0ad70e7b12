/** The address of a file in gzip (`workers/dev/tools/gzipped.js`). */
declare module '*?gzip-asset' {
  const address: string;
  export default address;
}
