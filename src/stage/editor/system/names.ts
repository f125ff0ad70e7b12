import { translateOr } from '../../../base/i18n/text.ts';

export const kindName = (kind: string): string => translateOr(`system.kind.${kind}`, kind);

/** A part's choice has the name that the protocol behind the part gives it, such as a policy's. */
export const choiceLabel = (key: string, choice: string): string => translateOr(`setting.${key}.${choice}`, choice);

/** Settings without a name of ours have that of the real system, such as `linger.ms`. */
export function settingName(key: string): string {
  // A value inside a setting or a step, such as `count.max` or `buy.4.timeout`, has the place before its name.
  const [, place, inner] = /^(count|.+\.\d+)\.([a-zA-Z]+)$/.exec(key) ?? [];
  const name = translateOr(`system.setting.${inner ?? key}`, inner ?? key);
  return place === undefined || place === 'count' ? name : `${place}: ${name}`;
}
