// What the browser keeps, also where a page that was left stays frozen in the back-forward cache.
import { udpCapture } from '../../workers/io/captures/testing/files.ts';
import { clickButton, load, settle } from './person.ts';
import { expect, test } from './test.ts';

test('storage: a page that was left while it kept its run does not block the next', async ({ tab, site }) => {
  await load(tab, `${site}#/routing-ring`);
  await clickButton(tab, 'Pause');
  await settle(tab);

  // This address opens only after a look into IndexedDB.
  await load(tab, `${site}#/my-algorithm-1`);
  await expect.poll(async () => tab.evaluate(() => document.body.innerText)).toContain('No errors');
});

/** Runs in the page: leaves it in the middle of creating a database, which is drawn out as on a slow disk. */
function leaveWhileCreating(): void {
  // oxlint-disable-next-line typescript/unbound-method -- called with its object below
  const { createObjectStore } = IDBDatabase.prototype;
  IDBDatabase.prototype.createObjectStore = function (name) {
    const store = createObjectStore.call(this, name);
    const stayBusy = (): void => store.count().addEventListener('success', stayBusy);
    stayBusy();
    location.assign('icon.svg');
    return store;
  };
}

test('storage: a page that was left while it created a database does not block the next', async ({ tab, site }) => {
  await tab.goto(`${site}icon.svg`);
  await tab.evaluate(async () => {
    const request = indexedDB.deleteDatabase('netsplit');
    await new Promise((resolve) => request.addEventListener('success', () => resolve(null)));
  });
  await load(tab, `${site}#/routing-ring`);
  await tab.evaluate(leaveWhileCreating);
  await clickButton(tab, 'Pause');
  await expect(async () => expect(await tab.evaluate(() => location.pathname)).toBe('/icon.svg')).toPass();

  await load(tab, `${site}#/my-algorithm-1`);
  await expect.poll(async () => tab.evaluate(() => document.body.innerText)).toContain('No errors');
});

/** Runs in the page: drops a capture that has its one packet so many times. */
function dropCapture(capture: readonly number[], packets: number): void {
  const [header, packet] = [Uint8Array.from(capture.slice(0, 24)), capture.slice(24)];
  const body = Uint8Array.from({ length: packets * packet.length }, (_, at) => packet[at % packet.length]!);
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([header, body], 'many.pcap'));
  dispatchEvent(new DragEvent('drop', { dataTransfer }));
}

// WebKit's driver opens a private window.
test('storage: a capture that is too large for JSON survives a reload', async ({ tab, site }) => {
  const title = async () => tab.evaluate(() => document.querySelector('h1')?.textContent);
  await load(tab, `${site}#/routing-ring?paused`);
  await tab.evaluate(dropCapture, [...udpCapture(1, 0)], 100_001);
  await clickButton(tab, 'Open');
  await expect.poll(title).toBe('many.pcap');
  await tab.reload();
  await expect.poll(title).toBe('many.pcap');
});
