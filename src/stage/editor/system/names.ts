import { translateOr } from '../../../base/i18n/text.ts';

export const kindName = (kind: string): string => translateOr(`system.kind.${kind}`, kind);

/** Settings without a name of ours have that of the real system, such as `linger.ms`. */
export const settingName = (key: string): string => translateOr(`system.setting.${key}`, key);
