/** Keeps the current step, or the answer, whole on the screen. */

/** Scrolls by whole steps, and no further than needed. `scrollIntoView` would also scroll the page around a frame. */
function scrollToStep(list: HTMLElement, at: number): void {
  const items = [...list.querySelectorAll<HTMLElement>(':scope > ol > li')];
  const current = items[Math.max(0, at)];
  if (!current) return;
  // The answer brings its figures, as far as there is room.
  const wanted = current === items.at(-1) ? [...list.children] : [current];
  const bottom = Math.max(...wanted.map((box) => box.getBoundingClientRect().bottom));
  const stuck = items.find((item) => getComputedStyle(item).position === 'sticky')?.offsetHeight ?? 0;
  const room = list.clientHeight - stuck - parseFloat(getComputedStyle(list).paddingBottom) + 1;
  const first = items.slice(0, at + 1).find((item) => bottom - item.getBoundingClientRect().top <= room);
  const top = (first ?? current).offsetTop;
  list.style.setProperty('--scrolled', `${top}px`);
  list.scrollTop = top;
}

/** Tells the styles how much of its column the card needs, up to the end of the list. What else is there gives way. */
function claimRoom(list: HTMLElement, card: HTMLElement): void {
  const stage = card.parentElement?.querySelector<HTMLElement>(':scope > .stage');
  const top = stage?.getBoundingClientRect().bottom ?? card.getBoundingClientRect().top;
  const bottom = list.getBoundingClientRect().top + card.scrollTop + (list.firstElementChild?.clientHeight ?? 0);
  (stage ?? card).style.setProperty('--steps-h', `${Math.ceil(bottom - top)}px`);
}

/** @returns a function that stops this */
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
