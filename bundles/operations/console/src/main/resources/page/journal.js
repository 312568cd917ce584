// Makes changes of the journal's entries. A rollout writes several on each node, and so does the trial of a plugin.

const STATE = /^(?:(applied|refused|failed|unknown|waiting|on trial|rolled out|rolled back)\b[\s:,;]*)?(.*)/s;

/** Splits the text of a result. Not every one begins with a state. */
export function stateOf(result) {
  const [, state, report] = result.match(STATE);
  return {state, report};
}

/** The subject of such an entry is the rollout's id and title. */
const isProgress = row => row.source === 'rollout' && !row.ofSettings && row.changes.length > 0;

const pluginOf = row => !row.ofSettings && row.changes[0]?.key.match(/^plugin (.*)/)?.[1];

const isPartOf = (rollout, row) => row.source === 'rollout' || rollout.split(' ').includes(pluginOf(row));

/** Takes and returns the newest first. A change is like an entry, and has its entries as `steps`, oldest first. */
export function changesOf(rows) {
  const rollouts = new Map(); // the one under way on each node
  const trials = new Map(); // by node and plugin
  const keyOf = row => {
    if (isProgress(row)) {
      const [{key, after}] = row.changes;
      rollouts.set(row.node, after !== 'ended' && key);
      return key;
    }
    const rollout = rollouts.get(row.node);
    if (rollout && isPartOf(rollout, row)) return rollout;
    if (!pluginOf(row)) return row.id;
    const [{key, before, after}] = row.changes;
    const trial = `${row.node} ${key}`;
    if (after?.includes(' on trial') && row.result.startsWith('applied')) trials.set(trial, row.id);
    return (before?.includes(' on trial') && trials.get(trial)) || row.id;
  };
  return [...Map.groupBy(rows.toReversed(), keyOf)].map(merged).reverse().sort((a, b) => b.timeMs - a.timeMs);
}

function merged([key, steps]) {
  const last = steps.at(-1);
  const effects = steps.filter(row => !isProgress(row));
  const changes = [...Map.groupBy((effects.length ? effects : steps).flatMap(row => row.changes), one => one.key)]
    .map(([name, own]) => ({key: name, before: own[0].before, after: own.at(-1).after}));
  return {...last, key, steps, changes, who: steps[0].who, scope: steps.some(isProgress) ? 'cluster' : last.scope};
}
