/** Kinds of messages as the diagram draws them. */
import type { Json } from '../../../../workers/core/util/json.ts';
import type { MessageGlyph } from '../../../../workers/core/model/presentation/appearance.ts';
import { glyphOf, isAlgorithm, marksOf, messageName, visibleMessageOf } from '../../../base/protocols/appearance.ts';

export type LineStyle = 'solid' | 'dashed' | 'dotted' | 'dash-dot' | 'reply';

export type ArrowKind = {
  readonly process: string;
  /** The protocol of the drawn message, which may be the payload of another protocol's message. */
  readonly layer: string;
  /** The protocol's name for the message: RequestVote. */
  readonly name: string;
  readonly glyph: MessageGlyph;
  readonly line: LineStyle;
  /** A message without payload, such as a heartbeat, is drawn paler. */
  readonly small: boolean;
};

const known = new Map<string, ArrowKind>();

/** The kind of a message; the same object for the same kind. */
export function kindOf(message: Json, process: string): ArrowKind {
  const name = messageName(message, process);
  const small = marksOf(message, process).small === true;
  const key = `${process} ${name} ${small}`;
  const before = known.get(key);
  const glyph = glyphOf(message, process);
  // An algorithm's glyphs change when its code does.
  if (before && (before.glyph === glyph || !isAlgorithm(before.layer))) return before;
  const kind: ArrowKind = {
    process,
    layer: visibleMessageOf(message, process).process,
    name,
    glyph,
    line: lineOf(glyph),
    small,
  };
  known.set(key, kind);
  return kind;
}

/** The line style of a message kind. Replies are thin and short-dashed, unless their protocol sets a style. */
function lineOf({ line, hollow }: MessageGlyph): LineStyle {
  if (hollow === true) return 'reply';
  return line ?? 'solid';
}
