// A socket, byte under byte: what is missing at one end is sent again by the other.
import { isAccessible } from './support/accessible.ts';
import { drawer, goTo, openScenario } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('a lost segment is missing at the receiver, and closes the gap when it comes again', async ({ page }) => {
  await openScenario(page, 'message-socket');
  const ends = await drawer(page, 'Both ends');
  const strips = ends.getByRole('img');
  await ends.focus();
  await goTo(page, '175 ms');
  await expect(strips).toHaveAccessibleName(/In order: 34,752 bytes; Missing: 1,448 bytes; Beyond the gap:/);
  await goTo(page, '200 ms');
  await expect(strips).toHaveAccessibleName(/In order: /);
  await expect(strips).not.toHaveAccessibleName(/Missing/);

  await isAccessible(page, '.drawer');
});
