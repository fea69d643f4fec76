import { returnLaterTo, sessionHeaders } from './session.js';

const ERRORS = new Map([
  ['role', 'Your account does not have a role on this server. Ask the server’s operator for access.'],
  ['name', 'Your identity provider did not send a user name. Contact the server’s operator.'],
  ['provider', 'Could not log in with your identity provider. Try again, or contact the server’s operator.'],
]);
const NO_ANSWER = 'The server is not responding.';

const RETRY = 2000;

const isForSwagger = new URLSearchParams(location.search).get('next') === 'swagger-ui.html';
const destination = `${isForSwagger ? '../swagger-ui.html' : './'}${location.hash}`;
const form = document.forms[0];
const problem = /** @type {HTMLElement} */ (document.querySelector('[role=alert]'));

async function offer() {
  const response = await fetch('login/options', { headers: sessionHeaders() });
  if (response.status === 404) {
    location.replace('./'); // this server needs no login
    return;
  }
  const { passwords, providers } = await response.json();
  form.hidden = !passwords;
  form.username.focus();
  problem.before(
    ...providers.map(({ id, name }) =>
      Object.assign(document.createElement('a'), {
        className: 'button',
        href: `login/oauth2/authorization/${encodeURIComponent(id)}`,
        textContent: `Log in with ${name}`,
        onclick: () => destination === './' || returnLaterTo(destination),
      }),
    ),
  );
  problem.textContent =
    passwords || providers.length > 0
      ? (ERRORS.get(new URLSearchParams(location.search).get('error') ?? '') ?? '')
      : 'This server has no users. Add one to the keys file (POLYQUEUE_KEYS_FILE).';
}

async function submit() {
  const response = await fetch('login', {
    method: 'POST',
    headers: sessionHeaders(),
    body: new URLSearchParams({ username: form.username.value, password: form.password.value }),
  });
  if (response.ok) {
    location.replace(destination);
  } else {
    problem.textContent = `${(await response.json()).detail}.`;
    form.password.select();
  }
  return response.ok;
}

function offerUntilAnswered() {
  offer().catch(() => {
    problem.textContent = `${NO_ANSWER} Retrying…`;
    setTimeout(offerUntilAnswered, RETRY);
  });
}

form.addEventListener('submit', async (event) => {
  event.preventDefault();
  const button = form.querySelector('button');
  button.disabled = true;
  problem.textContent = '';
  button.disabled = await submit().catch(() => {
    problem.textContent = NO_ANSWER;
    return false;
  });
});
offerUntilAnswered();
