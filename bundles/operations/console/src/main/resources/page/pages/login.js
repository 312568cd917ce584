// What a stranger sees: whether the node is well, and the ways in.

import {h} from '../dom.js';

export default function login(view, {status, problem, submit}) {
  const send = event => {
    event.preventDefault();
    submit(Object.fromEntries(new FormData(event.target)));
  };
  view.show(() => h('section.panel.login',
    h('img', {src: 'icon.svg', alt: '', width: 56, height: 56}),
    h('h2', status.error ? 'The node does not answer' : status.state ? `The node is ${status.state}` : 'Asking the node…'),
    h('div', {role: 'alert'}, problem() && h('p.problem', problem())),
    status.takesTokens === false
      ? h('p', 'This connection has no TLS, so nobody can log in over it. Use https, or a tunnel to the node’s 127.0.0.1.')
      : h('div', h('p', 'On the node’s machine, this prints an address that lets you in:'), h('pre.shell', 'gregor console')),
    status.ready && status.takesTokens && !status.takesPasswords && h('p.note',
      'You cannot log in with a password here. That needs a listener that takes a SCRAM or PLAIN password alone, and Kafka’s principal builder.'),
    status.takesPasswords && h('form', {onsubmit: send},
      h('p', 'Or log in as a SCRAM or PLAIN user of the cluster:'),
      h('label', h('span', 'User'), h('input', {name: 'user', required: true, autocomplete: 'username', autocapitalize: 'none'})),
      h('label', h('span', 'Password'), h('input', {name: 'password', required: true, type: 'password', autocomplete: 'current-password'})),
      h('div.tools', h('button.primary', 'Log in')))));
}
