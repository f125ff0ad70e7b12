// A new user asks why a write was lost, or late: three clicks lead to the cut.
import { openScenario, settle } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('three clicks lead from a lost write to the cut that lost it', async ({ page }) => {
  await openScenario(page, 'application-lost-write');
  await page.keyboard.press('End');
  const main = page.getByRole('main');
  const lost = page.getByRole('button', { name: /saved writes? lost/ });
  await lost.click();
  await settle(page);
  const steps = page.getByRole('region', { name: 'Inspector' }).getByRole('listitem');
  await expect(steps.first()).toContainText('is lost: shop was told that it was saved');
  await steps.filter({ hasText: 'reaches the cut' }).first().getByRole('button').click();
  const cut = steps.filter({ hasText: 'Cut 6 links' }).first().getByRole('button');
  await cut.click();
  await expect(main).toHaveAttribute('data-time', '2000000000');
  await expect(cut).toHaveAttribute('aria-current', 'step');
});

test('a late write is drawn through its layers, from the cut; a layer that is hidden is passed over', async ({
  page,
}) => {
  await openScenario(page, 'application-layers');
  const late = page.getByRole('button', { name: /write confirmed late/ });
  await page.keyboard.press('End');
  await late.click();
  await settle(page);
  const layers = page.getByRole('region', { name: 'Layers' });
  await expect(layers.getByRole('button', { name: /Cut Indianapolis–Kansas City/ })).toBeVisible();
  const step = layers.getByRole('button', { name: /has finished handling message/ });
  await expect(step).toHaveCount(1);
  await layers.getByRole('button', { name: 'MQTT', exact: true }).click();
  await expect(step).toHaveCount(0);
});
