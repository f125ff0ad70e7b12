import type { PacketList } from '../../../workers/service/contract.ts';

/** A completion for the word being typed. `name` is the label of its owner. */
export type Completion = { readonly text: string; readonly name: string };

type Known = Pick<PacketList, 'names' | 'values' | 'addresses'>;

/** The word at the end, and the field that it is compared with, if it is a value. */
const ending = /(?:([\w.-]+)(?:\s*(?:[=!<>]=|[<>~])\s*|\s+(?:eq|ne|gt|lt|ge|le|contains|matches)\s+))?("?[\w.-]*)$/;

/** Completes field names, and after a comparison, node addresses or message kinds. Case-insensitive. */
export function completionsOf(
  typed: string,
  { names, values, addresses }: Known,
  nameOf: (node: string) => string,
): readonly Completion[] {
  // There is nothing to complete after a closing quote.
  if (typed.endsWith('"') && typed.split('"').length % 2 === 1) return [];
  const [, field, word = ''] = ending.exec(typed) ?? [];
  const begun = word.replace('"', '').toLowerCase();
  const fits = (text: string): boolean => text.toLowerCase().startsWith(begun);
  const all = (): readonly Completion[] => {
    if (field === undefined) {
      return word === '' || word.startsWith('"')
        ? []
        : plain([...names.filter(fits), ...names.filter((name) => !fits(name) && name.split('.').some(fits))]);
    }
    if (/^ip\.(src|dst|addr)$/.test(field)) {
      return addressesOf(addresses, nameOf).filter(({ text, name }) => fits(text) || fits(name));
    }
    return plain((values.find(({ name }) => name === field)?.values ?? []).filter(fits).map((value) => `"${value}"`));
  };
  // Offer nothing for a complete word, so that Tab leaves the field.
  return all().some(({ text }) => text === word) ? [] : all();
}

/** A captured host may be named by its address (plus a port if the address is shared), or have no address. */
export function addressesOf(addresses: Known['addresses'], nameOf: (node: string) => string): readonly Completion[] {
  const found = addresses.flatMap(({ ip, node }) =>
    (/^\d+(?:\.\d+){3}/.exec(ip || nameOf(node)) ?? []).map((text) => ({ text, name: nameOf(node) })),
  );
  return [...new Map(found.map((one) => [one.text, one])).values()];
}

const plain = (texts: readonly string[]): readonly Completion[] => texts.map((text) => ({ text, name: '' }));

export const completed = (typed: string, { text }: Completion): string => typed.replace(/"?[\w.-]*$/, () => text);
