/** The subset of Papa Parse that we use. Its published types would pull Node's into the Web Worker's program. */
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
