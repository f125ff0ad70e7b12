import type { Configure } from '../../../workers/core/model/intervention.ts';
import type { StepText } from '../../../workers/service/contract.ts';
import type { DisplayNames } from '../../base/i18n/names.ts';
import { currentLanguage, hasText, translate } from '../../base/i18n/text.ts';
import { actionLabel, settingKind } from '../../run/interventions/sentences.ts';
import { withLocalNames } from '../../run/frames/local-names.ts';

/** The same change of a setting at one or more nodes, in the words of the inspector. Null if the setting has none. */
function changeText(changes: readonly Configure[], names: DisplayNames): string | null {
  const [first] = changes;
  if (!first) return null;
  const nodes = changes.flatMap(({ node }) => node ?? []);
  const kind = settingKind(first);
  const key = `key-steps.${kind === 'set' && nodes.length > 0 ? 'set-at' : kind}`;
  return hasText(key) ? translate(key, { ...actionLabel(first).args, nodes }, names) : null;
}

/** A key step's sentence or reason in the current language. Empty where there is none. */
export function keyStepText(text: StepText | null, names: DisplayNames): string {
  if (text === null) return '';
  if (!('key' in text)) return changeText(text.changes ?? [], names) ?? withLocalNames(text[currentLanguage()], names);
  const { key, args } = text;
  return hasText(key) ? translate(key, args, names) : '';
}
