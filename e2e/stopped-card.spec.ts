import { expect, test } from 'playwright/test';
import { openDesign } from './support/design.ts';
import { goTo } from './support/person.ts';

test('the card of a crashed consumer shows its backlog', async ({ page }) => {
  await openDesign(
    page,
    `parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, publishes: bus }
  bus: { is: rabbitmq }
  billing: { is: service, consumes: bus }
events: [{ at: 1s, crash: billing }]
until: 5s`,
  );
  await goTo(page, '4s');
  await expect(page.locator('[data-part="billing"]')).toContainText(/1 crashed\s*backlog \d+/);
});
