/** Which steps a saga may have to undo. Its caller cannot tell a lost request from a lost answer, so it undoes both. */
import { numberMapGet, numberMapSet } from '../../../../core/util/number-map.ts';
import type { Call, Instance, Outcome, Process } from '../state.ts';

/** An attempt goes out, and may be carried out from now on. */
export function expectEffect(self: Process, instance: Instance, { id, scope, target, node }: Call): void {
  const { undo, route } = self.config.calls[target]!;
  if (undo === undefined || scope.saga === undefined) return;
  if (route !== 'kv' && self.handshake?.(node!) === 'refused') return;
  const saga = numberMapGet(instance.sagas, scope.saga);
  if (!saga) return;
  instance.sagas = numberMapSet(instance.sagas, scope.saga, { ...saga, made: [...saga.made, { call: id, undo }] });
}

/** An attempt that the callee has answered with an error has had no effect. */
export function ruleOutEffect(instance: Instance, { id, scope }: Call, outcome: Outcome): void {
  if (scope.saga === undefined || outcome === 'ok' || outcome === 'timeout' || outcome === 'connection') return;
  const saga = numberMapGet(instance.sagas, scope.saga);
  if (!saga) return;
  const made = saga.made.filter(({ call }) => call !== id);
  instance.sagas = numberMapSet(instance.sagas, scope.saga, { ...saga, made });
}
