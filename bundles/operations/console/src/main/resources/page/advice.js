// The node gives its advice for the shell. The user of a form needs the field or the page that stands for that advice.

const PAGES = {
  'replica:list --problems': 'Cluster',
  'node:list': 'Cluster',
  'listener:list': 'Listeners',
  'plugin:list': 'Plugins',
  'topic:list': 'Topics',
  'group:list': 'Groups',
  'change:list': 'Changes',
};

const COMMAND = new RegExp(`(?<= )(${Object.keys(PAGES).join('|')})(?= shows)`, 'g');
const OPTION = /(?<=[ (])(?:in gregor shell, )?(add )?--([a-z-]+)(?: NODE| (\d+))?(?![\w=-])/g;

/** Returns a message of the node in the words of a form with these fields. */
export const inForm = (message, fields) => message
  .replace(COMMAND, command => `the page ${PAGES[command]}`)
  .replace(OPTION, (text, add, name, value) => {
    const field = fields.find(one => (one.option ?? one.name) === name);
    return field ? `${add ? 'use ' : ''}the field “${field.label}”${value ? ` with ${value}` : ''}` : text;
  });
