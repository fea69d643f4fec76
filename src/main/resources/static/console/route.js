/** Stands in an address in place of a message key, and opens the form for sending or importing. */
export const NEW = 'new';
export const IMPORT = 'import';

/** Stands for the default accounts, which clients use if their credentials name no account. */
export const DEFAULT_ACCOUNTS = 'default';

const SCREENS = ['new', 'topics', 'diagram', 'tail', 'search', 'server', 'test'];

/**
 * Parses the address: `#/`, another screen such as `#/test`, `#/topics/SNS/account/region/topic`,
 * `#/SQS/account/region/queue`, `#/SQS/account/region/queue/message` or `#/SQS/account/region/queue/new/original`,
 * with filters after `?`. Links pass the filters on, so what a side panel is about belongs in the path.
 */
export function current() {
  const [path, query] = location.hash.slice(1).split('?');
  const parts = path.split('/').slice(1).map(decodeURIComponent);
  const screen = SCREENS.includes(parts[0]) ? parts.shift() : undefined;
  const [api, account, region, key, message, original] = parts;
  return {
    screen,
    topic: screen && key ? { api, account, region, name: key } : undefined,
    queue: !screen && key ? { api, account, region, key } : undefined,
    message,
    original,
    filters: Object.fromEntries([...new URLSearchParams(query)].filter(([, value]) => value)),
  };
}

/**
 * The address of a screen. It keeps the selected account, unless the filters have another, or an empty one for all
 * accounts.
 *
 * @param {{
 *   screen?: string,
 *   topic?: { api: string, account: string, region: string, name: string },
 *   queue?: QueueProps['route']['queue'],
 *   message?: string,
 *   original?: string,
 *   filters?: Filters,
 * }} route
 */
export function address({ screen, topic, queue, message, original, filters = {} }) {
  const path = queue
    ? [queue.api, queue.account, queue.region, queue.key, message, original]
    : topic
      ? ['topics', topic.api, topic.account, topic.region, topic.name]
      : [screen];
  const given = Object.entries({ ...filters, account: filters.account ?? current().filters.account }).filter(
    ([, value]) => value !== undefined && value !== '',
  );
  const query = given.length ? `?${new URLSearchParams(given)}` : '';
  return `#/${path
    .filter((part) => part !== undefined)
    .map(encodeURIComponent)
    .join('/')}${query}`;
}

/** Shows other filters on the same screen. Typing makes no entries in the browser's history. */
export function filter(changes) {
  const route = current();
  location.replace(address({ ...route, filters: { ...route.filters, ...changes } }));
}

/** Returns the selected account, if there is exactly one. */
export function selectedAccount() {
  const { account } = current().filters;
  return account === DEFAULT_ACCOUNTS ? undefined : account;
}

/**
 * Whether an API's clients can use the selected account. All accept 12 digits, MNS any number, and OCI its default.
 *
 * @param {string} api
 */
export function suitsAccount(api) {
  const account = selectedAccount();
  return !account || /^\d{12}$/.test(account) || api === (/^\d+$/.test(account) ? 'MNS' : 'OCI');
}
