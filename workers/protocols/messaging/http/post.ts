/** An order that a browser posts as JSON, and the server's response (RFC 9110, sections 9.3.3 and 15). */
import type { Notes } from '../../../core/model/note.ts';
import { isObject, type Json } from '../../../core/util/json.ts';
import { utf8Length } from '../../../wire/kinds/utf8.ts';
import type { Outcome, Post, Status } from './state.ts';

// A user can edit a status in flight to any value. The reason phrase may be empty (RFC 9112, section 4).
const phrases: { readonly [status in Status]?: string } = {
  201: 'Created',
  400: 'Bad Request',
  415: 'Unsupported Media Type',
  422: 'Unprocessable Content',
};

export function phraseOf(status: Status): string {
  return phrases[status] ?? '';
}

function parsed(body: string): Json | undefined {
  try {
    return JSON.parse(body) as Json;
  } catch {
    return undefined;
  }
}

/** An order has an article and a quantity. */
function isOrder(value: Json): boolean {
  return (
    isObject(value) &&
    typeof value['sku'] === 'string' &&
    value['sku'] !== '' &&
    Number.isInteger(value['qty']) &&
    Number(value['qty']) > 0
  );
}

function judge({ type, body }: Post): Status {
  if (type !== 'application/json') return 415;
  const order = parsed(body);
  if (order === undefined) return 400;
  return isOrder(order) ? 201 : 422;
}

/** The response of a server that has accepted `orders` so far. A refusal gives its reason as in RFC 9457. */
export function outcomeOf(request: Post, orders: number): Outcome {
  const status = judge(request);
  if (status !== 201) return { status, text: JSON.stringify({ title: phraseOf(status), status }) };
  return { status, location: `/orders/${orders + 1}`, text: JSON.stringify({ id: orders + 1 }) };
}

/** The note's arguments for the response to a POST. */
export function told({
  status,
  location,
}: Outcome): Pick<Notes['http.answer'], 'form' | 'status' | 'phrase' | 'location'> {
  return location === undefined ? { form: 'refused', status, phrase: phraseOf(status) } : { form: 'created', location };
}

/** The body's `Content-Length`. */
export function bodyLength({ body }: Post): number {
  return utf8Length(body);
}
