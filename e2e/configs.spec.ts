// The configuration file of a real system, opened on the page.
import { openFile } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('an nginx upstream opens as a running system, which names what was left out', async ({ page }) => {
  const buffer = Buffer.from('upstream api { server a:80 weight=2; server b:80; keepalive 8; }');
  await openFile(page, { name: 'nginx.conf', mimeType: 'text/plain', buffer });
  await expect(page.getByRole('alert').filter({ hasText: 'Left out of the nginx file' })).toContainText('keepalive');
  await expect(page.getByText('4 workers, 50ms')).toBeVisible();
});
