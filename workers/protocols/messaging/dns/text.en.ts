import type { Captions } from '../../../core/model/presentation/texts.ts';

/** English texts for DNS. */
export const texts = {
  'dns.message.Response': 'DNS answer',
  'dns.message.Query': 'DNS query',
  'dns.ask.sentence': '<n>{node}</n> asks the resolver <n>{resolver}</n> for the address of <b>{name}</b>.',
  'dns.ask.why': '<v>query</v>one UDP datagram, without a connection',
  'dns.ask.sentence_again': '<n>{node}</n> has no response from <n>{resolver}</n>, and asks for <b>{name}</b> again.',
  'dns.ask.why_again': '<v>waited</v>= <b>{waited}</b> ms; attempt <b>{attempt}</b> of <b>{attempts}</b>',
  'dns.recurse.sentence': '<n>{node}</n> does not have <b>{name}</b> in its cache, and asks the name servers.',
  'dns.recurse.why': '<v>takes</v>= <b>{takes}</b> ms',
  'dns.answer.sentence': '<n>{node}</n> tells <n>{to}</n> that <b>{name}</b> resolves to the address of <n>{host}</n>.',
  'dns.answer.sentence_none': '<n>{node}</n> tells <n>{to}</n> that <b>{name}</b> does not exist (NXDOMAIN).',
  'dns.found.sentence': '<n>{node}</n> has the address of <b>{name}</b>, and can now connect to <n>{host}</n>.',
  'dns.found.sentence_none': '<n>{node}</n> gets no address for <b>{name}</b>, so it cannot connect.',
  'dns.found.why': '<v>lookup</v>= <b>{took}</b> ms',
  'dns.timer.again.next': 'the query of {node} times out',
  'dns.timer.recursion.next': '{node} hears from the name servers',
  'dns.node.host': 'host',
  'setting.dns.recursion': 'time for a name that is not cached',
  'setting.dns.timeout': 'timeout of a query',
} as const satisfies Captions<'dns'>;
