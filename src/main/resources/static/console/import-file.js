import { count } from './format.js';

const FIRST_BYTES = 65_536;
const MAX_REASONS = 5;

/** Adds up the server's answers to the parts of an import, or of its check. */
class Totals {
  selected = 0;
  sent = 0;
  refused = 0;
  /** @type {Map<string, Schemas['Refusal']>} */
  refusals = new Map();
  /** @type {Set<string>} */
  leftOut = new Set();
  /** @type {Map<string, number>} */
  differences = new Map();

  /** @param {Schemas['Imported']} answer */
  add({ selected, sent, refused, refusals, leftOut, differences }) {
    this.selected += selected;
    this.sent += sent;
    this.refused += refused;
    for (const each of refusals) {
      const first = this.refusals.get(each.message);
      if (first) {
        first.messages += each.messages;
      } else if (this.refusals.size < MAX_REASONS) {
        this.refusals.set(each.message, each);
      }
    }
    leftOut.forEach((field) => this.leftOut.add(field));
    differences.forEach(({ text, messages }) =>
      this.differences.set(text, (this.differences.get(text) ?? 0) + messages),
    );
  }
}

/** @typedef {(parameters: object, bytes: ArrayBuffer) => Promise<Schemas['Imported']>} Post */

/**
 * The import of one file, which only the server reads. After a failure or a stop, it continues with the first part that
 * was not answered for.
 */
export class FileImport {
  checked = new Totals();
  imported = new Totals();
  /** @type {{ start: number, end: number, parameters: object, last: number }[]} those that are still to be sent */
  parts = [];
  /** How many of the file's messages have been handled, of how many. */
  done = 0;
  total = 0;
  /** How far the check or the sending has come, in bytes. */
  offset = 0;
  isChecked = false;
  isStopped = false;
  /** Whether the next part may or may not be stored, because the server failed while it stored it. */
  isUnknown = false;

  /** @param {File} file */
  constructor(file) {
    this.file = file;
  }

  get isComplete() {
    return this.total > 0 && this.done === this.total;
  }

  /**
   * Has the server check the whole file, and cut it into parts.
   *
   * @param {Post} post
   * @param {() => void} progressed
   */
  async check(post, progressed) {
    Object.assign(this, { checked: new Totals(), parts: [], total: 0, offset: 0, isChecked: false });
    const seen = new Set();
    let from = 'start';
    let length = FIRST_BYTES;
    while (from) {
      if (this.isStopped) {
        return;
      }
      const start = this.offset;
      const bytes = await this.read(start, start + length);
      const more = start + length < this.file.size;
      let answer = await post({ from, more }, bytes);
      const { part } = answer;
      const identities = Object.entries(part.identities);
      const repeats = identities.flatMap(([index, identity]) => (seen.has(identity) ? index : [])).join() || undefined;
      identities.forEach(([, identity]) => seen.add(identity));
      answer = repeats ? await post({ from, more, repeats }, bytes) : answer;
      this.checked.add(answer);
      this.offset += part.bytes;
      this.total += part.messages;
      if (part.messages > 0) {
        this.parts.push({ start, end: this.offset, parameters: { from, more: true, repeats }, last: this.total });
      }
      ({ next: from, nextBytes: length } = part);
      progressed();
    }
    if (this.total === 0) {
      throw new Error('The file contains no messages.');
    }
    this.isChecked = true;
  }

  /**
   * @param {Post} post
   * @param {() => void} progressed
   * @param {boolean} isInDoubt whether the next part has had no answer. Stopping before it would forget its key
   */
  async send(post, progressed, isInDoubt) {
    const first = this.done;
    while (this.parts.length > 0 && (!this.isStopped || (isInDoubt && this.done === first))) {
      const { start, end, parameters, last } = this.parts[0];
      this.offset = start;
      try {
        this.imported.add(await post(parameters, await this.read(start, end)));
      } catch (cause) {
        if (cause.code !== 'OutcomeUnknown') {
          throw cause;
        }
        this.isUnknown = true;
        const range = `Messages ${count(this.done + 1)} to ${count(last)}`;
        throw new Error(`${range} may have been stored, all or none. Search the queue for one of them.`, { cause });
      }
      this.finishPart();
      progressed();
    }
  }

  finishPart() {
    this.done = this.parts.shift().last;
    this.isUnknown = false;
  }

  /** A browser refuses to read a file that has changed since it was chosen. */
  read(start, end) {
    return this.file
      .slice(start, end)
      .arrayBuffer()
      .catch((cause) => {
        throw new Error('The file has changed, or cannot be read. Choose it again.', { cause });
      });
  }
}
