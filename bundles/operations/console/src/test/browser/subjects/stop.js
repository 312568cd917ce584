// The end of the node.

import {test} from 'node:test';
import {faults, goTo, node, page, sees} from '../tab.js';

test('a node that stops answering is said to', async () => {
  await goTo('Requests');
  await node.stop();
  await sees(page, 'the node does not answer');
  await page.close();
  faults.splice(0, faults.length, ...faults.filter(fault => !fault.includes('net::ERR')));
});
