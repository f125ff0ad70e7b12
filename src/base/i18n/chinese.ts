import { merged, type Texts } from './merged.ts';

const files = import.meta.glob<Texts>(['/src/**/*text.zh.ts', '/workers/**/text.zh.ts', '!/workers/dev/**'], {
  eager: true,
  import: 'texts',
});

/** All Chinese texts. */
export const chinese = merged(Object.values(files));
