// Each page with 1,000 topics and 500 changes. Making them takes minutes, so it needs CONSOLE_CROWDED=1.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {goTo, look, node, page, sees} from '../tab.js';

const TALLEST_PX = 4000;

test('no page grows with the topics and changes', {skip: !process.env.CONSOLE_CROWDED}, async () => {
  for (let i = 0; i < 1000; i++) await node.shell(`topic:create shop.events-${i}`);
  for (let i = 0; i < 500; i++) await node.shell(`config:set max.connections=${10_000 + i}`);
  for (const name of await page.getByRole('navigation', {name: 'Pages'}).getByRole('link').allTextContents()) {
    await goTo(name);
    await sees(page.locator('[aria-current=page]'), name);
    await look(`crowded-${name.toLowerCase()}`);
    assert.ok(await page.evaluate(() => document.documentElement.scrollHeight) < TALLEST_PX, name);
  }
});
