import { exchange } from './api.js';
import { count, messages } from './format.js';
import { sessionHeaders } from './session.js';

const NEWLINE = 10;
const ERROR_BYTES = 1000;
/** How long the browser has to start saving a file, in milliseconds. */
const SAVING = 60_000;
/** A large export takes much longer than other reads. */
const TIMEOUT = 3_600_000;

/**
 * Downloads selected messages. A plain link could neither count them nor report a failure.
 *
 * @param {Pick<QueueProps, 'queue' | 'report'>} place
 * @param {string} link asks for the end mark, because a proxy can end a response early without any error
 * @param {number} selected
 */
export async function exportSelected({ queue, report }, link, selected) {
  const answer = await exchange(link, { headers: sessionHeaders(), timeout: TIMEOUT });
  const end = await answer.slice(-ERROR_BYTES).text();
  // Only the last line can say that the server failed halfway
  const [failure] = end.match(/^{"error":.*}$/m) ?? [];
  if (failure) {
    throw new Error(JSON.parse(failure).error);
  }
  if (end !== '\n' && !end.endsWith('\n\n')) {
    throw new Error('The export was cut off. Export the messages again');
  }
  const file = answer.slice(0, -1, answer.type);
  const lines = await countLines(file);
  if (lines > 0) {
    const href = URL.createObjectURL(file);
    Object.assign(document.createElement('a'), { href, download: `${queue.name}.ndjson` }).click();
    setTimeout(() => URL.revokeObjectURL(href), SAVING);
  }
  report(
    lines < selected
      ? `Exported ${count(lines)} of ${messages(selected)}. The others had been received, moved or deleted.`
      : `Exported ${messages(lines)}.`,
  );
}

/** @param {Blob} file */
async function countLines(file) {
  const reader = file.stream().getReader();
  let lines = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    for (let at = part.value.indexOf(NEWLINE); at >= 0; at = part.value.indexOf(NEWLINE, at + 1)) {
      lines++;
    }
  }
  return lines;
}
