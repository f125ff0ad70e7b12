/** Reports whether the frame is in the host's viewport, now and on each change. @returns a function that stops */
export function watchInView(changed: (isInView: boolean) => void): () => void {
  const observer = new IntersectionObserver((entries) => changed(entries.at(-1)!.isIntersecting));
  observer.observe(document.documentElement);
  return () => observer.disconnect();
}

/** A frame that nobody has seen yet starts no worker. */
export function whenInView(): Promise<void> {
  return new Promise((resolve) => {
    const stop = watchInView((isInView) => {
      if (!isInView) return;
      stop();
      resolve();
    });
  });
}
