import { exchange } from './api.js';
import { count, messages } from './format.js';
import { sessionHeaders } from './session.js';

const NEWLINE = 10;
const ERROR_BYTES = 1000;
/** How long the browser has to start saving a file, in milliseconds. */
const SAVING = 60_000;

/**
 * Downloads the ticked messages. A plain link could not tell that some of them have left the queue.
 *
 * @param {Pick<QueueProps, 'queue' | 'report'>} place
 * @param {string} link
 * @param {number} ticked
 */
export async function exportTicked({ queue, report }, link, ticked) {
  const file = await exchange(link, { headers: sessionHeaders() });
  // Only the last line can say that the server failed halfway
  const [failure] = (await file.slice(-ERROR_BYTES).text()).match(/^{"error":.*/m) ?? [];
  if (failure) {
    throw new Error(JSON.parse(failure).error);
  }
  const lines = await countLines(file);
  if (lines > 0) {
    const href = URL.createObjectURL(file);
    Object.assign(document.createElement('a'), { href, download: `${queue.name}.ndjson` }).click();
    setTimeout(() => URL.revokeObjectURL(href), SAVING);
  }
  report(
    lines < ticked
      ? `Exported ${count(lines)} of ${messages(ticked)}. The others had left the queue.`
      : `Exported ${messages(lines)}.`,
  );
}

/** @param {Blob} file */
async function countLines(file) {
  const reader = file.stream().getReader();
  let lines = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    lines += part.value.filter((byte) => byte === NEWLINE).length;
  }
  return lines;
}
