import { scenariosIn } from '../../shared/scenarios/expanded.ts';
import expanded from './checkout.expanded.json' with { type: 'json' };

export const checkout = scenariosIn([expanded])[0]!;
