// Opening a file of packets: its choices, and the report of how it was read.
import { button, openGallery, untilOpened, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('a part of a capture opens with the protocol that is named for its port, and the report says so', async ({
  page,
}) => {
  await openGallery(page);
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Open a file').click();
  await (await chooser).setFiles('workers/io/fixtures/recorded/running-other-port.pcap');
  const dialog = page.getByRole('dialog');
  const decodeAs = dialog.getByLabel('Decode as');
  await dialog.getByLabel('Only packets that match').fill('frame.number <= 3');
  await decodeAs.fill('29092=gopher');
  await decodeAs.press('Enter');
  await expect(dialog).toContainText('PORT=PROTOCOL is expected', WORK);
  await decodeAs.fill('29092 = kafka');
  await decodeAs.press('Enter');
  await untilOpened(page);
  await expect(page.getByRole('alert').filter({ hasText: 'Messages read: Kafka 2.' })).toContainText(
    'Of the 9 packets of the file, 3 were selected.',
  );
});
