import type { FamilySteps } from '../../core/model/presentation/key-steps.ts';
import { step, withAndWithout } from '../shared/scenarios/key-steps.ts';

export const keySteps: FamilySteps = {
  named: {
    'maelstrom-broadcast': {
      stepsBefore: [
        step('action.partition'),
        step('maelstrom.invoke', { since: 0.4 }),
        step('lost.cut'),
        step('maelstrom.step', { form: 'expire-sends' }),
        step('action.heal'),
        step('maelstrom.step', { form: 'expire-sends' }),
        step('maelstrom.end'),
      ],
      steps: [
        step('action.partition'),
        step('maelstrom.invoke', { since: 0.4 }),
        step('lost.cut'),
        step('action.heal'),
        step('check.maelstrom.valid'),
      ],
    },
    'maelstrom-lost-message': {
      stepsBefore: [step('action.cut'), step('lost.cut'), step('action.restore'), step('check.maelstrom.valid')],
      steps: [
        step('action.cut'),
        step('lost.cut'),
        step('maelstrom.step', { form: 'expire-sends' }),
        step('action.restore'),
        step('maelstrom.step', { form: 'expire-sends' }),
        step('maelstrom.end'),
      ],
    },
    'maelstrom-tree': withAndWithout([
      step('maelstrom.invoke', { since: 0.3 }),
      step('maelstrom.step', { form: 'receive-sends' }),
      step('maelstrom.step', { form: 'receive-sends', from: 'n6' }),
      step('maelstrom.step', { form: 'receive', since: 0.56 }),
      step('maelstrom.end'),
    ]),
  },
};
