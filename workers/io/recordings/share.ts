/**
 * A recording as a link: `#/SCENARIO?r=CODE`, the part of an address that no server ever sees. CODE is the recording's
 * JSON, compressed (zlib, RFC 1950, which ends in a checksum) and written in base64url (RFC 4648, section 5). Of a
 * built-in scenario it holds only the keys that differ from one revision, which `base` names.
 * What comes back from a link is as untrusted as a file.
 */
import type { Recording } from '../../core/contract/types.ts';
import { attachmentOf } from '../../core/model/attachment.ts';
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { joined } from '../../wire/joined.ts';
import { withAttachments } from './attached.ts';
import { canonicalText } from '../../core/util/canonical.ts';
import { fileError } from '../text/file-error.ts';
import { InputError, shown } from '../text/input-error.ts';
import { parseJson } from '../text/json-text.ts';
import { impliedRevision, loadRecording } from './recording.ts';
import { definitionAt } from './revisions.ts';
import type { Catalog } from '../../protocols/catalog.ts';

/** The longest link, in characters from `#` on. Longer ones break in chats and mails, so a file is offered. */
export const LINK_LENGTH_MAX = 8_000;

/** The largest decompressed size of a link (bytes). A few kilobytes can expand to gigabytes. */
export const UNPACKED_MAX = 4_000_000;

/** @returns null where it would be too long */
export async function writeLink(recording: Recording, catalog: Catalog): Promise<string | null> {
  const { scenario, beside } = recording;
  if (attachmentOf(scenario)) return null;
  const builtin = await catalog.scenario(scenario.id);
  const revision = scenario.revision ?? builtin?.revision;
  const base = builtin && revision !== undefined ? await definitionAt(builtin, revision) : null;
  const document = {
    ...recording,
    ...(base && { base: revision, scenario: difference(scenario, base) }),
    ...(beside && { beside: { ...beside, scenario: difference(beside.scenario, scenario) } }),
  };
  const packed = await compressed(new TextEncoder().encode(JSON.stringify(document)));
  const link = `#/${encodeURIComponent(scenario.id)}?r=${toText(packed)}`;
  return link.length <= LINK_LENGTH_MAX ? link : null;
}

/** The id of a scenario and the keys in which it differs from a base. Null marks a key that only the base has. */
function difference(scenario: JsonObject, base: JsonObject): JsonObject {
  const differs = (key: string): boolean => canonicalText(scenario[key] ?? null) !== canonicalText(base[key] ?? null);
  const keys = Object.keys({ ...scenario, ...base }).filter((key) => key === 'id' || differs(key));
  return Object.fromEntries(keys.map((key) => [key, scenario[key] ?? null]));
}

/** The reverse of `difference`. */
function merged(base: JsonObject, changes: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries({ ...base, ...changes }).filter(([, value]) => value !== null));
}

/**
 * Reads a link: a whole address, or its part from `#` on.
 * @throws InputError that says which part of it cannot be read
 */
export async function readLink(link: string, catalog: Catalog): Promise<Recording> {
  const code = /#\/[^?#]*\?(?:.*&)?r=([^&#]*)$/.exec(link.trim())?.[1];
  if (code === undefined || code === '') throw fileError('link.none');
  const document = parseJson(new TextDecoder().decode(await unpacked(fromText(code))));
  // No link holds an attachment.
  return withAttachments(await loadRecording(await completed(document, catalog), catalog), async () => null);
}

/** The link's document as a recording: each scenario whole, where the link holds only differences. */
async function completed(document: Json, catalog: Catalog): Promise<Json> {
  const changes = isObject(document) ? document['scenario'] : undefined;
  if (!isObject(document) || !isObject(changes) || typeof changes['id'] !== 'string') {
    throw fileError('link.document');
  }
  const { base: named, ...recording } = document;
  const revision = named ?? impliedRevision(document['netsplit']);
  const builtin = await catalog.scenario(changes['id']);
  const base = builtin && typeof revision === 'number' ? await definitionAt(builtin, revision) : null;
  if (named !== undefined && !base) {
    throw fileError('link.revision', { id: shown(changes['id']), revision: shown(named) });
  }
  const scenario = merged(base ?? {}, changes);
  const { beside } = recording;
  if (!isObject(beside) || !isObject(beside['scenario'])) return { ...recording, scenario };
  return { ...recording, scenario, beside: { ...beside, scenario: merged(scenario, beside['scenario']) } };
}

// ── base64url ──

function toText(bytes: Uint8Array): string {
  let characters = '';
  for (const byte of bytes) characters += String.fromCharCode(byte);
  return btoa(characters).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

function fromText(code: string): Uint8Array<ArrayBuffer> {
  const foreign = /[^A-Za-z0-9_-]/u.exec(code);
  if (foreign) throw fileError('link.alphabet', { position: foreign.index + 1, found: shown(foreign[0]) });
  // No number of bytes is written in 4n + 1 characters.
  if (code.length % 4 === 1) throw fileError('link.damaged');
  return Uint8Array.from(atob(code.replaceAll('-', '+').replaceAll('_', '/')), (character) => character.charCodeAt(0));
}

// ── zlib ──

async function compressed(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  const stream = new Blob([bytes]).stream().pipeThrough(new CompressionStream('deflate'));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

/** Decompresses in chunks, and stops at the size limit. */
async function unpacked(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate')).getReader();
  const pieces: Uint8Array[] = [];
  let length = 0;
  try {
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
      pieces.push(piece.value);
      length += piece.value.length;
      if (length > UNPACKED_MAX) throw fileError('link.too-large', { maximum: UNPACKED_MAX });
    }
  } catch (error) {
    await reader.cancel().catch(() => undefined);
    throw error instanceof InputError ? error : fileError('link.damaged');
  }
  return joined(pieces);
}
