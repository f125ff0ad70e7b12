import { parseArgs } from 'node:util';

const flag = { type: 'boolean' } as const;

export const { values: options, positionals: prefixes } = parseArgs({
  args: JSON.parse(process.env['NETSPLIT_SHEETS'] ?? '[]') as string[],
  options: { steps: flag, zh: flag, dark: flag, phone: flag, url: { type: 'string' }, out: { type: 'string' } },
  allowPositionals: true,
});
