import type { MessageGlyph, ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Recorded } from './state.ts';
import { notes } from './notes.ts';

/** TCP segments without data. */
const bare = /^(SYN|ACK|FIN|RST|keep-alive)/;

const data: MessageGlyph = { shape: 'square', hue: 'blue' };
const segment: MessageGlyph = { shape: 'dot', hue: 'slate', line: 'dotted' };
const again: MessageGlyph = { shape: 'square', hue: 'orange', line: 'dashed' };

export const captureAppearance: ProtocolAppearance<Recorded> = {
  title: { en: 'A capture', zh: '抓包记录' },
  recorded: true,
  nodes: {
    publisher: { name: 'capture.node.host', outline: 'tag', column: 0, setting: 'publishers', offersWork: true },
    broker: { name: 'capture.node.broker', outline: 'frame', column: 1, abreast: true, setting: 'brokers' },
    consumer: { name: 'capture.node.host', outline: 'circle', column: 2, setting: 'consumers' },
    traced: { name: 'capture.node.service', outline: 'frame', column: 0, setting: 'services' },
    host: { name: 'capture.node.host', outline: 'tag' },
  },
  glyphs: {},
  glyph: ({ kind, repeats }) => (repeats !== undefined ? again : bare.test(kind) ? segment : data),
  line: ({ about }) => about,
  notes,
};
