/** The encodings that the first two bytes of a file can name. */
const BYTE_ORDER_MARKS = { '255,254': 'utf-16le', '254,255': 'utf-16be' };

/**
 * The lines of a text file of any size. It must be UTF-8, unless a byte order mark says that it is UTF-16.
 *
 * @param {Blob} file
 */
export async function* linesOf(file) {
  const mark = new Uint8Array(await file.slice(0, 2).arrayBuffer()).join();
  const decoder = new TextDecoder(BYTE_ORDER_MARKS[mark] ?? 'utf-8', { fatal: true });
  const reader = file.stream().getReader();
  let rest = '';
  for (let isLast = false; !isLast;) {
    const { value, done } = await reader.read();
    const lines = (rest + decode(decoder, value, done)).split('\n');
    rest = lines.pop();
    isLast = done;
    yield* lines;
  }
  if (rest) {
    yield rest;
  }
}

function decode(decoder, bytes, isLast) {
  try {
    return decoder.decode(bytes, { stream: !isLast });
  } catch (cause) {
    throw new Error('The file is not valid UTF-8 or UTF-16. If it is in Windows-1252, save it as UTF-8.', { cause });
  }
}
