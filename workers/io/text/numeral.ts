/** Numbers as spreadsheets write them, with a comma for the point and marks between the thousands. */

/** Normalises full-width digits and all kinds of spaces. */
export function plainCharacters(text: string): string {
  // Most texts are plain ASCII, and the test is faster than normalising.
  return (/^[ -~]*$/.test(text) ? text : text.normalize('NFKC')).trim();
}

/** Whether a number's comma must be decimal, because the digits after it are not a group of thousands. */
export function hasDecimalComma(text: string): boolean {
  return /^(\d+,(\d{1,2}|\d{4,})|0,\d+|\d{1,3}([. ]\d{3})+,\d+)(?!\d)/.test(text);
}

/** Whether a number has one comma, which could be a decimal or a thousands separator. */
export function isAmbiguous(text: string): boolean {
  return /^\d{1,3},\d{3}(?![\d,.])/.test(text);
}

/** Digits in groups of three, before the point or the end. */
const grouped = { point: /^\d{1,3}([, ]\d{3})+(?=$|\.\d+$)/, comma: /^\d{1,3}([. ]\d{3})+(?=$|,\d+$)/ } as const;

/** The text with its number written with a point, and nothing between the thousands. */
export function withPoint(text: string, decimalComma: boolean): string {
  if (/^[\da-z]*(\.\d+)?$/i.test(text) && !decimalComma) return text;
  const [number = ''] = /^[\d.,]+( \d{3}(?=\D|$))*([.,]\d+)?/.exec(text) ?? [];
  const [groups = ''] = grouped[decimalComma ? 'comma' : 'point'].exec(number) ?? [];
  const plain = groups.replace(/\D/g, '') + number.slice(groups.length);
  return (decimalComma ? plain.replace(',', '.') : plain) + text.slice(number.length);
}
