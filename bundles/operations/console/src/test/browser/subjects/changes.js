// The journal.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {SCRIPT, apply, dialog, look, page, panel, press, row, sees, visit} from '../tab.js';

test('a value with a script stays text', async () => {
  await visit('#changes');
  await press(page, 'Set a value');
  const key = 'shop.<script>alert(4)</script>'; // the value of a plugin's key is hidden once it is stored
  await dialog().getByLabel('Key').fill(key);
  await dialog().getByLabel('Value').fill(SCRIPT);
  await sees(dialog(), `config:set '${key}=${SCRIPT}'`);
  await apply(/change \d+ is stored, but has no effect/);
  await sees(panel('What changed'), key);
  await look('changes');
});

test('the journal has pages, and one row for a rollout', async () => {
  const journal = panel('What changed');
  await press(journal, 'Next');
  await sees(journal, /^21 to \d+ of/);
  await journal.getByLabel('Filter').fill('io.gregor.contracts');
  const rollout = row(journal, 'rolled out');
  await sees(rollout.locator('.badge'), /^rolled out$/);
  assert.equal(await journal.locator('tbody tr').count(), 2, 'it was enabled and disabled');
  await rollout.getByRole('button', {name: 'steps'}).click();
  await sees(rollout, 'on trial, steered by node 1');
  await look('rollout');

  await journal.getByLabel('Filter').fill('topic/orders/retention.ms');
  assert.deepEqual(await journal.locator('dt').allTextContents(), ['topic/orders/retention.ms']);
});
