const NAMES = {
  visible: 'Visible',
  inFlight: 'In flight',
  delayed: 'Delayed',
  expired: 'Expired',
  archived: 'Archived',
  gone: 'No longer in this queue',
};
const MNS_NAMES = { ...NAMES, visible: 'Active', inFlight: 'Inactive' };

/**
 * Returns an API's labels for the message states, by the server's names.
 *
 * @param {string} [api] absent where several APIs are shown together
 */
export function stateNames(api) {
  return api === 'MNS' ? MNS_NAMES : NAMES;
}

const MESSAGE_GROUPS = { one: 'message group', many: 'message groups', blocked: 'blocked' };
const CHANNELS = { one: 'channel', many: 'channels', blocked: 'busy' };

/**
 * Returns an API's words for the ordered parts of a FIFO queue.
 *
 * @param {string} api
 */
export function groupWords(api) {
  return api === 'OCI' ? CHANNELS : MESSAGE_GROUPS;
}

/** @param {string} words */
export const capitalized = (words) => words[0].toUpperCase() + words.slice(1);

/**
 * Like `stateNames`, for a list that may mix APIs.
 *
 * @param {{ api: string }[]} shown
 */
export function sharedStateNames(shown) {
  return stateNames(shown.length > 0 && shown.every(({ api }) => api === shown[0].api) ? shown[0].api : undefined);
}
