/**
 * Returns the headers for a server with logins: the CSRF token, and a marker that suppresses the browser's login
 * dialog.
 */
export function sessionHeaders() {
  const token = document.cookie.match(/(?:^|; )XSRF-TOKEN=([^;]+)/)?.[1];
  return { 'X-Requested-With': 'XMLHttpRequest', ...(token && { 'X-XSRF-TOKEN': token }) };
}

let touchedAt = Date.now();
for (const type of ['pointerdown', 'keydown', 'wheel']) {
  addEventListener(type, () => (touchedAt = Date.now()), { capture: true, passive: true });
}

/** Tells the server how long the user has been away, so that polling does not keep the session alive. */
export const idleHeader = () => ({ 'Polyqueue-Idle': String(Date.now() - touchedAt) });

const RETURN_TO = 'polyqueue-return-to';

/** Set during a logout, so that a refused refresh does not send the next user to this user's screen. */
let loggingOut = false;

/** Leaves the page only after the running change has ended, or the browser would ask for confirmation. */
const leave = (go) => setTimeout(go);

/** Opens the login page, which leads back to the current screen. */
export function logIn() {
  if (!loggingOut) {
    leave(() => location.assign(`login.html${location.hash}`));
  }
}

/** An identity provider always leads back to the console's first screen, so the tab remembers where to go on to. */
export const returnLaterTo = (destination) => sessionStorage.setItem(RETURN_TO, destination);

export function returnAfterLogin() {
  const destination = sessionStorage.getItem(RETURN_TO);
  sessionStorage.removeItem(RETURN_TO);
  destination && location.replace(destination);
}

export async function logOut() {
  loggingOut = true;
  const response = await fetch('logout', { method: 'POST', headers: sessionHeaders() }).catch(() => undefined);
  if (!response || response.status >= 500) {
    loggingOut = false;
    throw new Error('The server is not responding, so you may still be logged in.');
  } else if (response.ok) {
    leave(() => location.assign('login.html'));
  } else {
    leave(() => location.reload()); // gets a new token
  }
}
