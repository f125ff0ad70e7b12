import { translateOr } from '../../../base/i18n/text.ts';

export const kindName = (kind: string): string => translateOr(`system.kind.${kind}`, kind);

/** A part's choice has the name that the protocol behind the part gives it, such as a policy's. */
export const choiceLabel = (key: string, choice: string): string => translateOr(`setting.${key}.${choice}`, choice);

/** Settings without a name of ours have that of the real system, such as `linger.ms`. */
export const settingName = (key: string): string => translateOr(`system.setting.${key}`, key);
