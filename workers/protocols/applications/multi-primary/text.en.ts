import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English texts for the multi-primary database. */
export const texts = {
  'multi-primary.message.Compare': 'Comparison',
  'multi-primary.message.Remove': 'Removal',
  'multi-primary.message.Get': 'Read',
  'multi-primary.message.Found': 'Cart',
  'multi-primary.message.Put': 'Write',
  'multi-primary.message.Add': 'Write',
  'multi-primary.message.Saved': 'Saved',
  'multi-primary.message.Replicate': 'Copy',
  'multi-primary.busy.sentence':
    '<n>{node}</n> makes one request at a time, and its last one, for <n>{server}</n>, is not done yet.',
  'multi-primary.read.sentence': '<n>{node}</n> first reads the cart on <n>{server}</n>.',
  'multi-primary.ask.sentence': '<n>{node}</n> has read the cart on <n>{to}</n>, and adds item {item}.',
  'multi-primary.ask.sentence_remove': '<n>{node}</n> has read the cart on <n>{to}</n>, and removes item {item}.',
  'multi-primary.ask.why': '<v>items found</v>= <b>{items}</b>',
  'multi-primary.write.sentence':
    '<n>{node}</n> stores the change from <n>{client}</n>, and sends it to the other databases.',
  'multi-primary.write.why': '<v>changes made here</v>= <b>{count}</b>, <v>not known to be replicated</v>= {ahead}',
  'multi-primary.too-old.sentence':
    '<n>{node}</n> keeps the cart written on <n>{by}</n>, and discards the change from <n>{client}</n>: its timestamp is older.',
  'multi-primary.too-old.why':
    '<v>timestamp</v>= <b>{behind}</b> ms behind; <n>{client}</n> is told “saved” all the same',
  'multi-primary.done.sentence': '<n>{node}</n> has been told that item {item} is in the cart.',
  'multi-primary.done.sentence_remove': '<n>{node}</n> has been told that item {item} is removed.',
  'multi-primary.done.why': '<v>read and write took</v>= <b>{took}</b> ms',
  'multi-primary.take.sentence': '<n>{node}</n> brings its cart up to date with that of <n>{from}</n>.',
  'multi-primary.take.why': '<v>new changes</v>= <b>{new}</b>; <n>{from}</n> knew of everything here',
  'multi-primary.conflict.sentence':
    'Conflict: <n>{node}</n> keeps the cart with the later timestamp, written on <n>{by}</n>, and discards the other.',
  'multi-primary.conflict.sentence_siblings':
    'Conflict: <n>{node}</n> keeps {versions} versions of the cart until a client merges them.',
  'multi-primary.conflict.sentence_set': '<n>{node}</n> merges the changes of both sides, item by item.',
  'multi-primary.conflict.why':
    '<v>only here</v>= <b>{known}</b> {known:change|changes}, <v>only on</v> <n>{from}</n>= <b>{new}</b>',
  'multi-primary.reached.sentence': '<n>{node}</n> learns that <n>{from}</n> has caught up with it.',
  'multi-primary.reached.why': '<v>changes made here</v>= <b>{count}</b>',
  'multi-primary.unite.sentence':
    '<n>{node}</n> finds {versions} versions of the cart, and takes the union of their items.',
  'multi-primary.unite.why': '<v>items</v>= <b>{items}</b>; an item that only one side has removed comes back',
  'multi-primary.give-up.sentence':
    '<n>{node}</n> has no answer from <n>{server}</n>, and will use <n>{to}</n> for its next request.',
  'multi-primary.give-up.why': '<v>waited</v>= <b>{waited}</b> ms',
  'multi-primary.timer.write.next': '{node} asks for the cart, to change it',
  'multi-primary.timer.patience.next': '{node} stops waiting for an answer',
  'multi-primary.timer.compare.next': '{node} tells the others which changes it knows',
  'multi-primary.node.client': 'client',
  'multi-primary.node.server': 'database',
  'multi-primary.says.adds': 'adds {item}',
  'multi-primary.says.removes': 'removes {item}',
  'multi-primary.says.time': 'timestamp {time} s',
  'multi-primary.says.version': 'from {node}',
  'multi-primary.says.items': '{count} {count:item|items}',
  'multi-primary.cell.works': 'may not be copied yet',
  'multi-primary.cell.waits': 'copied to all',
  'multi-primary.cell.over': 'item lost in the last conflict',
  'multi-primary.panel.client': 'Client',
  'multi-primary.panel.versions': 'The cart',
  'multi-primary.panel.clocks': 'Changes known, by where they were made',
  'multi-primary.column.by': 'written on',
  'multi-primary.column.change': 'change',
  'multi-primary.column.time': 'timestamp (s)',
  'multi-primary.column.items': 'items',
  'multi-primary.column.database': 'database',
  'multi-primary.column.knows': 'knows',
  'multi-primary.field.changes': 'changes begun',
  'multi-primary.field.saved': 'confirmed as saved',
  'multi-primary.field.server': 'changes the cart on',
  'multi-primary.chart.apart': 'Changes not yet known to be replicated',
  'invariant.multi-primary.kept': 'What was put into the cart stays there',
  'invariant.multi-primary.kept.violated': 'Saved items were lost',
  'invariant.multi-primary.kept.broken':
    'Item {item} is lost: <n>{client}</n> was told that it was saved and nobody removed it, but the cart written on <n>{by}</n> lacks it.',
  'invariant.multi-primary.kept.lost': '{count} saved {count:item|items} lost',
  'invariant.multi-primary.removed': 'A removed item stays removed',
  'invariant.multi-primary.removed.violated': 'Removed items came back',
  'invariant.multi-primary.removed.broken':
    'Item {item} is back: <n>{client}</n> was told that it was removed, but the cart written on <n>{by}</n> still has it.',
  'invariant.multi-primary.removed.lost': '{count} {count:removal|removals} undone',
  'invariant.multi-primary.same-state': 'Databases that know the same changes have the same cart',
  'invariant.multi-primary.same-state.violated': 'The same changes gave different carts',
  'invariant.multi-primary.same-state.broken':
    '<n>{node}</n> and <n>{other}</n> have seen the same changes, but have different carts.',
  'metric.changesSaved': 'Changes saved',
  'metric.conflicts': 'Write conflicts',
  'rule.last-to-arrive-wins': 'A merge gives the same cart in whichever order versions arrive',
  'rule.context-ignored': 'A write replaces only what its client has read',
  'rule.removals-forgotten': 'A merge keeps out an item that one side has removed',
  'setting.multi-primary.resolution': 'a conflict is resolved',
  'setting.multi-primary.resolution.last-write-wins': 'by timestamp (last write wins)',
  'setting.multi-primary.resolution.siblings': 'by the client (siblings, with vector clocks)',
  'setting.multi-primary.resolution.set': 'item by item (a CRDT set)',
  'setting.multi-primary.items': 'items that each client keeps in the cart',
  'setting.multi-primary.antiEntropy': 'anti-entropy interval',
} as const satisfies Captions<'multi-primary'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
