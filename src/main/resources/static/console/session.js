/** What requests need on a server with logins: the token against forged requests, and a mark that keeps the browser's own dialog closed. */
export function sessionHeaders() {
  const token = document.cookie.match(/(?:^|; )XSRF-TOKEN=([^;]+)/)?.[1];
  return { 'X-Requested-With': 'XMLHttpRequest', ...token && { 'X-XSRF-TOKEN': token } };
}

/** While it is set, a refresh that is refused must not lead the next user to this one's screen. */
let loggingOut = false;

/** Opens the login page, which leads back to the current screen. */
export function logIn() {
  if (!loggingOut) {
    location.assign(`login.html${location.hash}`);
  }
}

export async function logOut() {
  loggingOut = true;
  const response = await fetch('logout', { method: 'POST', headers: sessionHeaders() }).catch(() => undefined);
  if (response?.ok) {
    location.assign('login.html');
  } else {
    location.reload(); // gets a new token
  }
}
