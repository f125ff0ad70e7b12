// From a failing test of Maelstrom on the command line to the lost message on the page.
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { nodes } from '../workers/dev/testing/maelstrom-nodes.ts';
import { button, caption, cutLinks, node, openGallery, settle, untilOpened } from './support/person.ts';
import { expect, test } from './support/test.ts';

test(
  'a shrunk broadcast opens at its lost message, and "Why?" leads to the one cut',
  { tag: '@journey' },
  async ({ page }, info) => {
    const [program, recording] = [info.outputPath('node.js'), info.outputPath('lost.json')];
    writeFileSync(program, nodes.flood);
    const flags = '-w broadcast --node-count 3 --time-limit 2 --nemesis partition --shrink'.split(' ');
    const command = ['build/netsplit.js', 'maelstrom', 'test', ...flags, '--bin', program, '--out', recording];
    expect(String(spawnSync(process.execPath, command).stdout)).toContain('cut links 1');

    await openGallery(page);
    await page.locator('input[type=file]').setInputFiles(recording);
    await button(page, 'Run the code').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
    await untilOpened(page);
    await expect(caption(page)).toContainText(/Broken rule: .* is lost/);
    await button(page, 'Why?').click();
    await settle(page);
    const answer = page.locator('.inspectorbody.why');
    await answer
      .getByText(/reaches the cut/)
      .first()
      .click();
    await expect(caption(page)).toContainText(/“broadcast” for n\d reaches the cut/);
    await expect(cutLinks(page)).toHaveCount(1);

    await answer.press('Escape');
    await node(page, 'n0').click();
    await settle(page);
    await expect(page.getByRole('heading', { name: 'Variables' })).toBeVisible();
  },
);
