import { beforeEach, describe, expect, test, vi, expectTypeOf } from 'vitest';
import { setPreference } from '../preferences/preferences.ts';
import { slotText, type DisplayNames } from './names.ts';
import {
  loadDeferredTexts,
  followLanguage,
  hasText,
  onLanguage,
  setLanguage,
  translate,
  loadProtocols,
} from './text.ts';
import { runtimeKey, type TextKey } from './keys.ts';

// Another file may have brought all texts already.
vi.hoisted(() => void vi.resetModules());

const beforeLoading = translate('caption.before');
await loadDeferredTexts();

const names: DisplayNames = { node: (id) => ({ n1: 'DNVR', n2: 'KSCY' })[id] ?? id, link: () => 'Denver–Kansas City' };

beforeEach(async () => {
  await setLanguage('en');
});

describe('a text', () => {
  test('has its slots filled, its marks taken out, and ids told by their names', () => {
    expect(translate('caption.receive', { node: 'n1', from: 'n2', message: 'LSA' }, names)).toBe(
      'DNVR receives “LSA” from KSCY.',
    );
  });

  test('never makes markup of what stands in a slot', () => {
    expect(translate('caption.request', { node: '<b>x</b>', request: '<h>{node}</h>' })).toBe(
      '<b>x</b> receives a request: <h>{node}</h>.',
    );
  });

  test('has words that agree with a number or with the length of a list', () => {
    const links = [0, 1, 2, '1', '1,000'].map((count) => translate('palette.links', { count }));
    expect(links).toEqual(['0 links', '1 link', '2 links', '1 link', '1,000 links']);
    const lists = [[], ['n1'], ['n1', 'n2']].map((nodes) => translate('consequence.unnoticed.cut', { nodes }, names));
    expect(lists).toEqual(['– have', 'DNVR has', 'DNVR, KSCY have'].map((start) => `${start} not noticed the cut yet`));
  });

  test('has a singular of its own in English, and none in Chinese, which the document says when it is there', async () => {
    expect(translate('caption.stroke.links', { count: 1 })).toBe('Cutting 1 link.');
    expect(translate('caption.stroke.links', { count: 3 })).toBe('Cutting 3 links.');
    const root = { lang: '' };
    await followLanguage(root);
    setPreference('language', 'zh');
    expect(root.lang).toBe('en');
    await new Promise<void>((changed) => void onLanguage(changed));
    expect(root.lang).toBe('zh-Hans');
    expect(translate('caption.stroke.links', { count: 1 })).toBe('正在切断 1 条链路。');
  });

  test('is empty while the deferred texts have not come', () => {
    expect(beforeLoading).toBe('');
    expect(translate('caption.before')).not.toBe('');
    expect(translate(runtimeKey('file.empty'))).toBe('The file is empty.');
  });

  test('that is missing throws, but not while the texts of a protocol are loading', async () => {
    const key = runtimeKey('caption.nothing-of-the-kind');
    const loading = loadProtocols(['raft']);
    expect(translate(key)).toBe('');
    await loading;
    expect(() => translate(key)).toThrow('There is no text for the key "caption.nothing-of-the-kind"');
  });

  test('has a key that the compiler knows', () => {
    expectTypeOf<'caption.receive' | 'stage.chip.hold'>().toExtend<TextKey>();
    expectTypeOf<'caption.nothing-of-the-kind'>().not.toExtend<TextKey>();
    expectTypeOf<string>().not.toExtend<TextKey>();
  });

  test('that does not exist is known not to', () => {
    expect(hasText('caption.receive')).toBe(true);
    expect(hasText('caption.nothing-of-the-kind')).toBe(false);
  });
});

describe('what stands in a slot', () => {
  test('shows itself when it is missing, so that it is found', () => {
    expect(slotText('via', {}, names)).toBe('{via}');
  });

  test('is a list of names where it holds several nodes', () => {
    expect(slotText('nodes', { nodes: ['n1', 'n2'] }, names)).toBe('DNVR, KSCY');
  });

  test('is a number with as many digits as a person reads', () => {
    expect(['took', 'count'].map((slot) => slotText(slot, { took: 178.49939, count: 65_535 }, names))).toEqual([
      '178.5',
      '65535',
    ]);
  });

  test('is a link by the places that it joins', () => {
    expect(slotText('link', { link: 'l7' }, names)).toBe('Denver–Kansas City');
  });
});
