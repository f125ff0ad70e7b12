/** Vite gives a file's text, or its gzipped bytes as a `data:` address (`workers/dev/tools/gzipped.js`). */
declare module '*.ts?raw' {
  const text: string;
  export default text;
}
declare module '*.txt?raw' {
  const text: string;
  export default text;
}
declare module '*.js?raw' {
  const text: string;
  export default text;
}
declare module '*?gzip' {
  const address: string;
  export default address;
}
