import { translateOr } from '../../../base/i18n/text.ts';

export const kindName = (kind: string): string => translateOr(`system.kind.${kind}`, kind);

/** A choice of a part's setting, such as a policy, takes its label from the protocol behind the part. */
export const choiceLabel = (key: string, choice: string): string => translateOr(`setting.${key}.${choice}`, choice);

/** Settings without a label of our own keep the real system's name, such as `linger.ms`. */
export function settingName(key: string): string {
  // A nested value, such as `count.max` or `buy.4.timeout`, has its path before its name.
  const [, place, inner] = /^(count|.+\.\d+)\.([a-zA-Z]+)$/.exec(key) ?? [];
  const name = translateOr(`system.setting.${inner ?? key}`, inner ?? key);
  return place === undefined || place === 'count' ? name : `${place}: ${name}`;
}
