// For a page that embeds Netsplit: tells each of its frames the page's theme and language, and again when they change.
{
  const home = new URL('.', document.currentScript.src).href;
  const pixel = document.createElement('canvas').getContext('2d', { willReadFrequently: true });

  // Sites switch their themes in many ways. All of them have light text when they are dark.
  const themeAt = (element) => {
    pixel.fillStyle = getComputedStyle(element).color;
    pixel.clearRect(0, 0, 1, 1);
    pixel.fillRect(0, 0, 1, 1);
    const [red, green, blue] = pixel.getImageData(0, 0, 1, 1).data;
    return red + green + blue > 3 * 128 ? 'dark' : 'light';
  };

  const tell = () => {
    for (const frame of document.querySelectorAll('iframe')) {
      if (!frame.src.startsWith(home)) continue;
      const message = { netsplit: 'appearance', theme: themeAt(frame), lang: frame.closest('[lang]')?.lang };
      frame.contentWindow?.postMessage(message, '*');
    }
  };

  addEventListener('message', ({ data }) => data?.netsplit === 'ready' && tell());
  // A theme may fade in.
  addEventListener('transitionend', ({ propertyName }) => propertyName === 'color' && tell());
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', tell);
  for (const element of [document.documentElement, document.body]) {
    if (element) new MutationObserver(tell).observe(element, { attributes: true });
  }
  tell();
}
