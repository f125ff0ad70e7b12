/** What we use of Papa Parse. Its published types bring those of Node into the program of the Web Worker. */
declare module 'papaparse' {
  type Parsed = {
    readonly data: readonly (readonly string[])[];
    readonly errors: readonly { readonly type: string; readonly row?: number }[];
  };
  const Papa: {
    parse(
      text: string,
      options: { readonly delimiter: string; readonly newline: string; readonly preview: number },
    ): Parsed;
  };
  export default Papa;
}
