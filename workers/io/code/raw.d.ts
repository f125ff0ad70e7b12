/** Vite gives a file's text, or its bytes as a `data:` address. */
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
declare module '*.wasm?url&inline' {
  const address: string;
  export default address;
}
