import { createStore } from 'zustand/vanilla';

type Presenting = {
  /** The address has `?present`. Lessons and embeds are presented without it. */
  readonly isAsked: boolean;
  /** The dialog that exports an animation is open. Its frames are pictures of Present. */
  readonly isExporting: boolean;
};

export const presenting = createStore<Presenting>(() => ({
  isAsked: new URLSearchParams(globalThis.location?.search).has('present'),
  isExporting: false,
}));

/** Enters or leaves Present. The address follows, so that a reload and a bookmark keep it. */
export function setPresenting(isAsked: boolean): void {
  const others = location.search.split(/[?&]/).filter((option) => !/^(present(=|$)|$)/.test(option));
  const url = new URL(location.href);
  url.search = [...(isAsked ? ['present'] : []), ...others].join('&');
  history.replaceState(history.state, '', url);
  presenting.setState({ isAsked });
}
