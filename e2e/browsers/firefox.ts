// The system's Firefox, through Puppeteer and WebDriver BiDi.
import { launch } from 'puppeteer-core';
import { callOf, installed, onPath, PATIENCE, WINDOW, type Browser } from './browser.ts';

function findFirefox(): string {
  const given = process.env['FIREFOX_PATH'];
  const usual = [...onPath('firefox-esr'), ...onPath('firefox'), '/Applications/Firefox.app/Contents/MacOS/firefox'];
  const advice = 'Install it (Debian: `apt-get install firefox-esr`), or give its path in FIREFOX_PATH.';
  return installed('Firefox', given ? [given] : usual, advice);
}

/** Few processes, for a small computer. */
const preferences = {
  'fission.autostart': false,
  'dom.ipc.processPrelaunch.enabled': false,
  'dom.ipc.processCount': 1,
};

export async function startFirefox(): Promise<Browser> {
  const firefox = await launch({
    browser: 'firefox',
    executablePath: findFirefox(),
    extraPrefsFirefox: preferences,
    timeout: PATIENCE,
    protocolTimeout: PATIENCE,
  });
  const page = await firefox.newPage();
  page.setDefaultTimeout(PATIENCE);
  await page.bringToFront();
  await page.setViewport(WINDOW);
  return {
    goto: async (address) => page.goto(address),
    reload: async () => page.reload(),
    evaluate: async (script, ...args) => (await page.evaluate(callOf(script, args))) as never,
    press: async (key) => page.keyboard.press(key),
    async wheel({ x, y }, deltaY) {
      await page.mouse.move(x, y);
      await page.mouse.wheel({ deltaY });
    },
    async pointer(first, ...way) {
      await page.mouse.move(first.x, first.y);
      await page.mouse.down();
      for (const { x, y } of way) await page.mouse.move(x, y);
      await page.mouse.up();
    },
    screenshot: async () => Buffer.from(await page.screenshot()),
    close: async () => firefox.close(),
  };
}
