// A node for Maelstrom on the page: from the gallery to the editor, the inspector, and another challenge.
import { node, openGallery, settle, untilOpened, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('a node is written, shows its variables, its log and its errors, and takes another challenge', async ({
  page,
}) => {
  const pane = page.getByRole('region', { name: 'Code', exact: true });
  const editor = page.getByRole('textbox', { name: 'The code of the node' });
  await openGallery(page);
  await page.getByRole('link', { name: 'Write a Maelstrom node' }).click();
  await untilOpened(page);
  await expect(editor).toContainText('A partition drops messages');
  await expect(pane.getByRole('status')).toContainText('violated at');

  await pane.getByRole('combobox', { name: 'Challenge' }).selectOption('3b');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('3b. Broadcast on five nodes', WORK);
  await expect(editor).toContainText('A partition drops messages');

  await editor.press('ControlOrMeta+a');
  await page.keyboard.insertText("const motto = 'mine';\nconsole.error('about to fail');\nnull.length;");
  await page.keyboard.press('ControlOrMeta+s');
  await expect(pane.getByRole('status')).toContainText('Line 3: TypeError', WORK);
  await node(page, 'n0').click();
  await settle(page);
  await expect(page.getByText('"mine"', { exact: true })).toBeVisible();
  await expect(page.getByRole('cell', { name: 'about to fail' })).toBeVisible();
});
