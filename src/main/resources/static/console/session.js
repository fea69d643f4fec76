/** What requests need on a server with logins: the token against forged requests, and a mark that keeps the browser's own dialog closed. */
export function sessionHeaders() {
  const token = document.cookie.match(/(?:^|; )XSRF-TOKEN=([^;]+)/)?.[1];
  return { 'X-Requested-With': 'XMLHttpRequest', ...token && { 'X-XSRF-TOKEN': token } };
}

/** Opens the login page, which leads back to the current screen. */
export function logIn() {
  location.assign(`login.html${location.hash}`);
}

export async function logOut() {
  const response = await fetch('logout', { method: 'POST', headers: sessionHeaders() });
  if (response.ok) {
    location.assign('login.html');
  } else {
    location.reload(); // gets a new token
  }
}
