import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';

const message = ['node', 'origin', 'message'];
const about = ['origin', 'message'];
const own = ['node', 'message'];
const sent = [...own, 'topic', 'number', 'to', 'bytes', 'receivers', 'underway', 'waits'];

/** How messages look, and how heavy the notes are. */
export const patternsAppearance: ProtocolAppearance<Message> = {
  nodes: {
    publisher: { name: 'patterns.node.publisher', outline: 'circle', column: 0, setting: 'senders' },
    broker: { name: 'patterns.node.broker', outline: 'diamond', column: 1, setting: 'broker' },
    subscriber: { name: 'patterns.node.subscriber', outline: 'box', column: 2, setting: 'receivers' },
    relay: { name: 'patterns.node.relay', outline: 'circle' },
    peer: { name: 'patterns.node.peer', outline: 'disc' },
  },
  glyphs: {
    Message: { shape: 'square', hue: 'blue' },
    Reply: { shape: 'square', hue: 'blue', hollow: true },
    Ack: { shape: 'circle', hue: 'slate', hollow: true },
    Prune: { shape: 'diamond', hue: 'slate', hollow: true },
    Graft: { shape: 'diamond', hue: 'orange' },
  },
  versionsIn: () => [],
  marks: (each) => ('attempt' in each && each.attempt > 1 ? { attempt: each.attempt } : {}),
  notes: {
    'patterns.send': { weight: 60, slots: sent, about: own },
    'patterns.reply': { weight: 62, slots: [...sent, 're', 'origin'], about: own },
    'patterns.blocked': { weight: 55, slots: ['node', 'waiting', 'underway'] },
    'patterns.answered': { weight: 70, slots: [...own, 'took', 'spent', 'way', 'underway'], about: own },
    'patterns.acknowledged': { weight: 30, slots: [...own, 'took', 'spent', 'way', 'underway'], about: own },
    'patterns.again': { weight: 74, slots: [...message, 'to', 'attempt', 'tries', 'waited'], about },
    'patterns.lost': { weight: 82, slots: [...message, 'topic', 'number', 'to', 'attempt', 'waited'], about },
    'patterns.handle': { weight: 58, slots: [...message, 'waited', 'takes', 'waiting'], about },
    'patterns.next': { weight: 40, slots: [...message, 'waited', 'takes', 'waiting'], about },
    'patterns.handled': { weight: 50, slots: [...message, 'topic', 'number', 'place', 'took', 'waiting'], about },
    'patterns.wait': { weight: 52, slots: [...message, 'waiting', 'room'], about },
    'patterns.full': { weight: 80, slots: [...message, 'waiting', 'room'], about },
    'patterns.hold': { weight: 76, slots: [...message, 'missing', 'of'], about },
    'patterns.skip': { weight: 78, slots: [...message, 'waited'], about },
    'patterns.late': { weight: 66, slots: message, about },
    'patterns.known': { weight: 56, slots: [...message, 'from'], about },
    'patterns.pass': { weight: 48, slots: [...message, 'from', 'to'], about },
    'patterns.sequence': { weight: 64, slots: [...message, 'place'], about },
    'patterns.orphan': { weight: 84, slots: ['node', 'origin', 'parent'] },
  },
};
