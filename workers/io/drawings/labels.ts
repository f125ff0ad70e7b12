/** What the text of a box says beside its role: its name, its number of instances, and whether it is a region. */
import type { Box } from '../graphs/drawing.ts';

const COUNT =
  /(?:×|\bx|\*) ?(?!64|86)(\d{1,3})\b(?![.\w])|\b(\d{1,3}) ?(?:[×x](?![\p{L}\p{N}])|(?:replicas|instances|pods|nodes|brokers|servers)\b|个?(?:实例|副本|节点)|台)|\b(?:replicas|instances|count) ?[:=] ?(\d{1,3})\b/iu;

/** URLs, addresses and ports, of which none may reach a scenario. */
const ADDRESS = /\w+:\/\/\S*|\S*@\S+|\b\d+(\.\d+){3}\S*|\b(localhost|port) ?:? ?\d+|: ?\d{2,5}\b/gi;

/** What follows one of these describes the box, and does not name it. */
const ASIDE = /[([{|·•—–,;:]| - /;

/** A narrow box has the noun of its name in the second line. */
const WRAPPED_NOUN =
  /^(\S+(?: \S+)?) *\n *((?:micro)?service|server|api|app|client|gateway|balancer|proxy|worker|consumer|queue|topic|broker|bus|db|database|store|storage|cache) *$/im;

const NAME_LENGTH_MAX = 32;

export type Label = {
  readonly title: string;
  /** The rest of the text, in pieces. */
  readonly details: readonly string[];
  readonly count: number | undefined;
};

export function readLabel({ lines }: Pick<Box, 'lines'>): Label {
  const plain = lines.slice(0, 12).map((line) => line.slice(0, 200).normalize('NFKC').replace(ADDRESS, ' '));
  const count = plain.map((line) => COUNT.exec(line)?.slice(1).find(Boolean)).find(Boolean);
  // `[Container]` and `«service»` may stand above the name.
  const isType = (line: string): number => Number(/^\s*([[«(]|<<).*([\]»)]|>>)\s*$/.test(line));
  const [first = '', second = '', ...rest] = plain.toSorted((a, b) => isType(a) - isType(b));
  const [title = '', ...details] = [...`${first}\n${second}`.replace(WRAPPED_NOUN, '$1 $2').split('\n'), ...rest]
    .flatMap((line) => line.replace(COUNT, ' ').split(ASIDE))
    .filter((piece) => /[\p{L}\p{N}]/u.test(piece))
    .map((piece) => piece.trim());
  return { title, details, count: Number(count) || undefined };
}

/** `Orders API` is `orders-api`. A long text keeps its first words. */
export function nameAfter(text: string): string {
  const name = (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).join('-');
  return name.length > NAME_LENGTH_MAX ? name.slice(0, NAME_LENGTH_MAX + 1).replace(/-[^-]*$|.$/u, '') : name;
}

/** As AWS, Google, Azure and Alibaba name their regions. A zone has a letter more. */
const CLOUD_REGION =
  /\b(?:(?:us|eu|ap|sa|ca|me|af|cn|asia|europe|australia|(?:north|south)america)[- ](?:(?:north|south|east|west|central)+|beijing|shanghai|hangzhou|shenzhen)(?:-?\d)?|(?:east|west|central|north) ?(?:us|europe) ?\d?)(-?[a-f])?\b/i;
const ZONE = /\b(availability zone|az ?-?\w?|zone[ -]\w)\b|可用区/i;
const REGION =
  /\b(region\d?|data ?cent(er|re)|dc ?-?\d)\b|^(us|eu|usa|europe|asia|apac|emea)$|机房|数据中心|地域|华[东北南]/i;

export type Region = { readonly name: string; readonly isZone: boolean };

/** The region or availability zone that a frame is named like. */
export function findRegion(frame: Box): Region | undefined {
  const { title, details } = readLabel(frame);
  const [code, letter] = CLOUD_REGION.exec([title, ...details].join(' ')) ?? [];
  if (code) return { name: nameAfter(code), isZone: letter !== undefined };
  const isZone = ZONE.test(title);
  if (!isZone && !REGION.test(title)) return undefined;
  // `Region: Frankfurt`
  return { name: nameAfter(/^(region|availability zone)$/i.test(title) ? (details[0] ?? title) : title), isZone };
}
