// The list of packets: a filter is typed with its completions, and finds one packet among a thousand.
import { isAccessible } from './support/accessible.ts';
import { drawer, openScenario } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('one filter finds the packet that makes a leader step down', async ({ page }) => {
  await openScenario(page, 'raft-disruptive');
  const packets = await drawer(page, 'Packets');
  const filter = packets.getByRole('textbox', { name: 'Display filter' });
  await expect(packets.getByRole('table')).toBeVisible();

  // A filter that is not finished says so, and leaves the list in sight.
  await filter.fill('raft.term >');
  await expect(packets.getByRole('alert')).toContainText('ends too early');
  await expect(packets.getByRole('row').nth(1)).toBeVisible();

  await filter.pressSequentially(' 1 && !frame.lost && ip.dst == S1');
  await page.keyboard.press('Enter');
  await expect(filter).toHaveValue('raft.term > 1 && !frame.lost && ip.dst == 10.0.0.1');
  await expect(packets).toContainText('Shows packets: term above 1, not lost, to S1');
  await packets.getByRole('row', { name: /S5 .* AppendEntriesReply term 10/ }).click();
  await expect(
    page.getByRole('region', { name: 'Inspector' }).getByRole('button', { name: 'term 10', exact: true }),
  ).toBeVisible();

  // Tab leaves the list at once, however long it is; the arrow keys go from row to row.
  const focused = packets.getByRole('row').filter({ has: page.locator(':focus') });
  await packets.locator('tbody [tabindex="0"]').focus();
  const place = Number(await focused.getAttribute('aria-rowindex'));
  await page.keyboard.press('ArrowUp');
  await expect(focused).toHaveAttribute('aria-rowindex', String(place - 1));
  await page.keyboard.press('Tab');
  await expect(focused).toHaveCount(0);

  await isAccessible(page, '.drawer');
});
