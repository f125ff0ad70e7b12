import type { ReactNode } from 'react';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { BrandMark } from '../../base/ui/icons.tsx';
import type { MenuItem } from '../../base/ui/Menu.tsx';
import { useMedia } from '../../base/ui/useMedia.ts';
import { setPreference, usePreference } from '../../base/preferences/preferences.ts';

/** The product's mark and name; leads to the gallery. */
export function Brand(): ReactNode {
  const text = useText();
  return (
    <a className="brand" href="#/" aria-label={text('app.brand')}>
      <BrandMark />
      <span className="wordmark" aria-hidden="true">
        Net
        <i />
        split
      </span>
    </a>
  );
}

/** Switches to the other language, and is labelled in that language. */
export function LanguageButton(): ReactNode {
  const language = useLanguage();
  const chinese = language === 'en';
  return (
    <button
      type="button"
      className="ib txt"
      lang={chinese ? 'zh-Hans' : 'en'}
      aria-label={chinese ? '中文' : 'English'}
      title={chinese ? '中文' : 'English'}
      onClick={() => setPreference('language', chinese ? 'zh' : 'en')}
    >
      {chinese ? '中' : 'En'}
    </button>
  );
}

/** The theme that is not active, and its name. */
function useTheme(): { readonly other: 'light' | 'dark'; readonly otherName: string } {
  const text = useText();
  const preferred = usePreference('theme');
  const systemDark = useMedia('(prefers-color-scheme: dark)');
  const dark = preferred === 'system' ? systemDark : preferred === 'dark';
  const other = dark ? 'light' : 'dark';
  return { other, otherName: text(`app.theme.${other}`) };
}

export function ThemeButton(): ReactNode {
  const { other, otherName } = useTheme();
  return (
    <IconButton
      icon={other === 'dark' ? 'moon' : 'sun'}
      name={otherName}
      onClick={() => setPreference('theme', other)}
    />
  );
}

/** The other language and the other theme, as items of a menu. */
export function useChoiceItems(): readonly MenuItem[] {
  const language = useLanguage();
  const { other, otherName } = useTheme();
  return [
    {
      id: 'language',
      name: language === 'en' ? '中文' : 'English',
      icon: 'right',
      onSelect: () => setPreference('language', language === 'en' ? 'zh' : 'en'),
    },
    {
      id: 'theme',
      name: otherName,
      icon: other === 'dark' ? 'moon' : 'sun',
      onSelect: () => setPreference('theme', other),
    },
  ];
}
