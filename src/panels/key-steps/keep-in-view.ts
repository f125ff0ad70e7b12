/** Keeps the current step, or the answer, whole on the screen. */

/** Scrolls step `at` into view, by whole steps. `scrollIntoView` would also scroll the page around an iframe. */
function scrollToStep(list: HTMLElement, at: number): void {
  const items = [...list.querySelectorAll<HTMLElement>(':scope > ol > li')];
  const current = items[Math.max(0, at)];
  if (!current) return;
  // The answer brings its figures, as far as there is room.
  const wanted = current === items.at(-1) ? [...list.children] : [current];
  const bottom = Math.max(...wanted.map((box) => box.getBoundingClientRect().bottom));
  const stickyHeight = items.find((item) => getComputedStyle(item).position === 'sticky')?.offsetHeight ?? 0;
  const room = list.clientHeight - stickyHeight - parseFloat(getComputedStyle(list).paddingBottom) + 1;
  const topItem = items.slice(0, at + 1).find((item) => bottom - item.getBoundingClientRect().top <= room);
  const top = (topItem ?? current).offsetTop;
  list.style.setProperty('--scrolled', `${top}px`);
  list.scrollTop = top;
}

/** Sets `--steps-h` to the height that the card needs up to the end of its list, so that the styles can make room. */
function claimRoom(list: HTMLElement, card: HTMLElement): void {
  const stage = card.parentElement?.querySelector<HTMLElement>(':scope > .stage');
  const top = stage?.getBoundingClientRect().bottom ?? card.getBoundingClientRect().top;
  const bottom = list.getBoundingClientRect().top + card.scrollTop + (list.firstElementChild?.clientHeight ?? 0);
  (stage ?? card).style.setProperty('--steps-h', `${Math.ceil(bottom - top)}px`);
}

/** Keeps step `at` in view, also when sizes change. @returns a function that stops this */
export function keepInView(list: HTMLElement, at: number): () => void {
  const card = list.closest<HTMLElement>('.answercard') ?? list;
  const fit = (): void => {
    claimRoom(list, card);
    scrollToStep(list, at);
  };
  // An observer must not resize what it observes.
  let timer: number | undefined;
  const sizes = new ResizeObserver(() => {
    clearTimeout(timer);
    timer = window.setTimeout(fit);
  });
  for (const box of [...list.children, ...(card.parentElement?.children ?? [])]) sizes.observe(box);
  fit();
  return () => {
    sizes.disconnect();
    clearTimeout(timer);
  };
}
