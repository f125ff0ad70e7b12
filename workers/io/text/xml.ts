import { EntityDecoder } from '@nodable/entities';
import { XMLParser, XMLValidator, type ValidationError } from 'fast-xml-parser';
import { placeAt } from './decode.ts';
import { fileError } from './file-error.ts';
import type { InputError } from './input-error.ts';

/** An element of an XML file. Names are without their namespace prefix. */
export type XmlElement = {
  readonly tag: string;
  readonly attributes: ReadonlyMap<string, string>;
  readonly children: readonly XmlElement[];
  /** Its own text, trimmed, without that of its children. */
  readonly text: string;
  /** Where it starts (UTF-16 code units). */
  readonly offset: number;
};

/** As the parser gives an element: its children under its tag name, its attributes under `:@`. */
type Parsed = { readonly [name: string]: unknown };

/** Entities are not expanded: a document type's declarations are never evaluated, so there are no entity bombs. */
const parser = new XMLParser({
  preserveOrder: true,
  ignoreAttributes: false,
  attributeNamePrefix: '',
  processEntities: false,
  cdataPropName: '#cdata',
  parseTagValue: false,
  parseAttributeValue: false,
  removeNSPrefix: true,
  ignoreDeclaration: true,
  ignorePiTags: true,
  captureMetaData: true,
  maxNestedTags: 100,
});
const metaData: unknown = XMLParser.getMetaDataSymbol();

/** The five entities of XML itself and characters by number; every other one stays as it is written. */
const entities = new EntityDecoder();

function isParsed(value: unknown): value is Parsed {
  return typeof value === 'object' && value !== null;
}

function offsetOf(parsed: Parsed): number {
  const found: unknown = typeof metaData === 'symbol' ? Reflect.get(parsed, metaData) : undefined;
  return isParsed(found) && typeof found['startIndex'] === 'number' ? found['startIndex'] : 0;
}

/** The content of a CDATA section, where references are not decoded. */
function rawText(content: unknown): string {
  const first: unknown = Array.isArray(content) ? content[0] : undefined;
  return isParsed(first) && typeof first['#text'] === 'string' ? first['#text'] : '';
}

function elementOf(parsed: Parsed): XmlElement | null {
  const tag = Object.keys(parsed).find((key) => key !== ':@');
  const content = tag === undefined ? undefined : parsed[tag];
  if (tag === undefined || !Array.isArray(content)) return null;
  const children: XmlElement[] = [];
  let text = '';
  for (const item of content as readonly unknown[]) {
    if (!isParsed(item)) continue;
    if (typeof item['#text'] === 'string') text += entities.decode(item['#text']);
    else if ('#cdata' in item) text += rawText(item['#cdata']);
    else {
      const child = elementOf(item);
      if (child) children.push(child);
    }
  }
  const attributes = new Map<string, string>();
  const given = parsed[':@'];
  if (isParsed(given)) {
    for (const [name, value] of Object.entries(given)) attributes.set(name, entities.decode(String(value)));
  }
  return { tag, attributes, children, text: text.trim(), offset: offsetOf(parsed) };
}

/** The parser's message, cut to one line: it quotes the offending input at any length. */
function detailOf(message: string): string {
  return message.length <= 200 ? message : `${message.slice(0, 199)}…`;
}

/** A file that was cut off leaves elements open, which the validator lists from the outermost on. */
function brokenXml({ msg, line, col }: ValidationError['err']): InputError {
  const open = /(?:"([^"]+)"\]' found|Unclosed tag '([^']+)')\.$/.exec(msg.slice(-300));
  const tag = open?.[1] ?? open?.[2];
  return tag === undefined
    ? fileError('xml.broken', { line, column: col ?? 1, detail: detailOf(msg) })
    : fileError('xml.ends-early', { tag });
}

/**
 * The root element of an XML text.
 * @throws InputError with line and column where it is not well-formed
 */
export function parseXml(text: string): XmlElement {
  const valid = XMLValidator.validate(text);
  if (valid !== true) throw brokenXml(valid.err);
  let parsed: unknown;
  try {
    parsed = parser.parse(text);
  } catch (error) {
    // Input that the validator accepts but the parser rejects: too deep nesting, or names that JavaScript reserves.
    throw fileError('xml.refused', { detail: detailOf(error instanceof Error ? error.message : String(error)) });
  }
  const roots = (Array.isArray(parsed) ? (parsed as readonly unknown[]) : [])
    .filter(isParsed)
    .map(elementOf)
    .filter((root) => root !== null);
  const [root, second] = roots;
  if (!root) throw fileError('xml.no-element');
  if (second) throw fileError('xml.two-roots', { ...placeAt(text, second.offset), tag: second.tag });
  return root;
}
