import { Component } from './preact.module.js';
import { Change } from './change.js';
import { closeLink, reveal, tags } from './elements.js';
import { withLabels } from './form.js';
import { count, messages } from './format.js';
import { focusPanel } from './keys.js';
import { linesOf } from './lines.js';
import { MESSAGE_LABELS } from './message-fields.js';
import { recipients } from './recipients.js';
import { address, NEW } from './route.js';
import { capitalized, groupWords } from './states.js';

const { a, article, button, div, form, h2, header, input, label, li, p, progress, span, ul } = tags;

/** The size limit of one import request. The server stores so many lines all or none. */
const MAX_LINES = 500;
const MAX_CHARACTERS = 2_000_000;
const MAX_SHOWN = 100;
const FIELDS = {
  delay: 'delay',
  priority: 'priority',
  channel: 'channel',
  messageGroup: 'message group',
  deduplicationId: 'deduplication ID',
};
const DIFFERENCES = {
  receiveCount: 'Receive count reset',
  deadLetterSource: 'Dead letter without its source queue, so it cannot be redriven',
  attributeType: 'Attribute type changed to the closest one that this queue has',
  traceContext: 'Trace context dropped',
  delayShortened: 'Delay shortened to the maximum',
  bodyNotDecoded: 'Body left as it is, because it is not Base64-encoded text',
  emptyAttribute: 'Empty attribute dropped, because this queue allows none',
  attributeRenamed: 'Attribute renamed, because this queue does not allow its name',
  groupRenamed: 'Message group or channel renamed, because this queue does not allow its name',
};

/** The import of one file. After a failure or a stop, it continues with the first line that was not answered for. */
class FileImport {
  /** How many lines have been handled, of how many. */
  done = 0;
  total = 0;
  sent = 0;
  refused = 0;
  /** @type {Schemas['Refusal'][]} */
  refusals = [];
  /** @type {Set<string>} */
  leftOut = new Set();
  /** @type {Map<string, number>} */
  differences = new Map();
  isStopped = false;
  /** How many of the next lines may or may not be stored, because the server failed while it stored them. */
  unknown = 0;

  /** @param {File} file */
  constructor(file) {
    this.file = file;
  }

  get isComplete() {
    return this.total > 0 && this.done === this.total;
  }

  /**
   * Reads the whole file, so that a problem with it shows before anything is sent.
   *
   * @param {string} [neededGroup] the queue's word for a message group, if each line must have one
   */
  async check(neededGroup) {
    let number = 0;
    let isEmpty = true;
    for await (const line of linesOf(this.file)) {
      number++;
      isEmpty &&= !line.trim();
      if (neededGroup && lacksGroup(line)) {
        throw new Error(`Line ${count(number)} has no ${neededGroup}, which a FIFO queue needs. Enter one above.`);
      }
    }
    if (isEmpty) {
      throw new Error('The file contains no messages.');
    }
    this.total = number;
  }

  /**
   * @param {(part: string) => Promise<Schemas['Imported']>} post
   * @param {() => void} progressed
   * @param {boolean} isInDoubt whether the next part has had no answer. Stopping before it would forget its key
   */
  async send(post, progressed, isInDoubt) {
    const first = this.done;
    for await (const lines of parts(this.file, first)) {
      if (this.isStopped && !(isInDoubt && this.done === first)) {
        return;
      }
      const text = lines.join('\n');
      try {
        text.trim() && this.add(await post(text));
      } catch (cause) {
        if (cause.code !== 'OutcomeUnknown') {
          throw cause;
        }
        this.unknown = lines.length;
        const range = `Lines ${count(this.done + 1)} to ${count(this.done + lines.length)}`;
        throw new Error(`${range} may have been stored, all or none. Search the queue for one of them.`, { cause });
      }
      this.done += lines.length;
      progressed();
    }
  }

  /** Counts the lines with an unknown outcome as handled. */
  skipUnknown() {
    this.done += this.unknown;
    this.unknown = 0;
  }

  /** @param {Schemas['Imported']} result */
  add({ sent, refusals, leftOut, differences }) {
    this.sent += sent;
    this.refused += refusals.length;
    this.refusals.push(
      ...refusals.slice(0, MAX_SHOWN - this.refusals.length).map((each) => ({ ...each, line: this.done + each.line })),
    );
    leftOut.forEach((field) => this.leftOut.add(field));
    differences.forEach((each) =>
      this.differences.set(each.kind, (this.differences.get(each.kind) ?? 0) + each.messages),
    );
  }
}

/** @typedef {{ isDirected: boolean, messageGroup: string, convertBodies: boolean }} ImportState */

/**
 * Sends the messages of an exported file, and says which lines were refused and what the others lost.
 *
 * @extends {Component<Pick<QueueProps, 'api' | 'route' | 'queue' | 'group'>, ImportState>}
 */
export class ImportPanel extends Component {
  /** @type {ImportState} */
  state = { isDirected: this.props.queue.consumerGroupCount > 1, messageGroup: '', convertBodies: true };
  change = new Change(this, {
    status: () => div(this.status(), this.failure(), this.choices()),
    isUnfinished: () => this.isUnfinished(),
  });
  /** @type {FileImport | undefined} */
  job;
  options = {};

  componentDidMount() {
    focusPanel();
  }

  choose = ({ target: { files } }) => {
    this.job = files[0] && new FileImport(files[0]);
    this.change.reset();
  };

  isUnfinished() {
    const { job, change } = this;
    return Boolean(job) && !job.isComplete && (job.done > 0 || job.unknown > 0 || change.isInDoubt);
  }

  start = (event) => {
    event.preventDefault();
    const { job, change } = this;
    const { api, queue, group } = this.props;
    const { isDirected, messageGroup, convertBodies } = this.state;
    const { isInDoubt } = change;
    if (!isInDoubt) {
      // Otherwise the request must stay the same, even if the page has turned to another group
      this.options = {
        group: isDirected ? group.name : undefined,
        messageGroup: messageGroup || undefined,
        convertBodies,
      };
    }
    const { options } = this;
    const work = async () => {
      Object.assign(job, { isStopped: false, unknown: 0 });
      await job.check(queue.fifo && !messageGroup ? groupWords(queue.api).one : undefined);
      await job.send(
        (part) => api.request('POST', '/import', options, part),
        () => change.update(),
        isInDoubt,
      );
    };
    job && !job.isComplete && change.run('Import', work);
  };

  render() {
    const {
      queue,
      group,
      route: { filters },
    } = this.props;
    const { isDirected, messageGroup, convertBodies } = this.state;
    const { job, change } = this;
    const disabled = change.isRunning || change.isInDoubt;
    return article(
      { class: 'message', tabindex: -1, 'aria-label': 'Import messages' },
      header(h2('Import messages'), closeLink(address({ queue, filters }))),
      p(a({ href: address({ queue, message: NEW, filters }) }, 'Send a single message instead')),
      form(
        { class: 'compose', onSubmit: this.start, onInput: () => change.edited() },
        label(
          'File with one JSON message per line, such as an export from any queue',
          input({
            type: 'file',
            accept: '.ndjson,.jsonl,.json,.txt',
            disabled: change.isRunning,
            onChange: this.choose,
          }),
        ),
        queue.fifo &&
          label(
            `${capitalized(groupWords(queue.api).one)} for lines that have none`,
            input({
              type: 'text',
              value: messageGroup,
              spellcheck: false,
              disabled,
              onInput: (event) => this.setState({ messageGroup: event.target.value }),
            }),
          ),
        label(
          { class: 'check', title: 'The MNS SDKs for Java, Python and PHP use Base64. Those for Node and Go do not' },
          input({
            type: 'checkbox',
            checked: convertBodies,
            disabled,
            onChange: (event) => this.setState({ convertBodies: event.target.checked }),
          }),
          queue.api === 'MNS' ? 'Encode bodies from other APIs in Base64' : 'Decode the Base64 bodies of an MNS export',
        ),
        recipients(queue, group, isDirected, disabled ? undefined : (value) => this.setState({ isDirected: value })),
        (job?.unknown > 0 && this.choices()) ||
          p(
            { class: 'actions' },
            button({ type: 'submit', class: 'main', disabled: change.isBusy || !job || job.isComplete }, 'Import'),
          ),
        div({ role: 'status' }, this.status()),
        this.failure(),
      ),
    );
  }

  skip = (event) => {
    this.job.skipUnknown();
    this.job.isComplete ? this.change.reset() : this.start(event);
  };

  /** The ways to go on with an interrupted import. */
  choices() {
    const { job, change } = this;
    const disabled = change.isBusy;
    return (
      this.isUnfinished() &&
      !change.isRunning &&
      p(
        { class: 'actions' },
        button(
          { type: 'button', class: 'main', disabled, onClick: this.start },
          job.unknown > 0 ? 'Send them again' : 'Continue',
        ),
        job.unknown > 0 && button({ type: 'button', disabled, onClick: this.skip }, 'Skip them'),
      )
    );
  }

  failure() {
    const { failure } = this.change;
    return failure && p({ class: 'alarm refusal', role: 'alert', ref: reveal }, failure);
  }

  /** Also appears at the top of the page, if the panel is closed meanwhile. */
  status() {
    const { job } = this;
    const { isRunning } = this.change;
    if (!job || (!isRunning && job.done === 0 && !this.isUnfinished())) {
      return undefined;
    }
    const { file, done, total, sent, refused, refusals, leftOut, differences } = job;
    const untyped = { attributeType: 'Attributes stored as text, because this queue has no attribute types' };
    const words = { ...DIFFERENCES, ...(this.props.queue.attributeTypes.length === 0 && untyped) };
    return div(
      { class: 'import' },
      isRunning && progress({ value: done, max: total || 1, 'aria-label': 'Import' }),
      p(
        isRunning
          ? `Importing ${file.name}: ${messages(sent)} so far. `
          : `Imported ${messages(sent)} from ${file.name}.`,
        refused > 0 &&
          span({ class: 'alarm' }, ` ${count(refused)} ${refused === 1 ? 'line was' : 'lines were'} rejected. `),
        isRunning && button({ type: 'button', onClick: () => (job.isStopped = true) }, 'Stop'),
      ),
      !isRunning && !job.isComplete && p({ class: 'alarm' }, `Stopped after line ${count(done)} of ${count(total)}.`),
      leftOut.size > 0 &&
        p(
          { class: 'note' },
          `Ignored fields that this queue does not support: ${[...leftOut].map((field) => FIELDS[field]).join(', ')}.`,
        ),
      [...differences].map(([kind, number]) => p({ key: kind, class: 'note' }, `${words[kind]}: ${messages(number)}.`)),
      refusals.length > 0 &&
        ul(
          { class: 'refusals' },
          refusals.map(({ line, message }) =>
            li({ key: line }, span(`Line ${count(line)}`), withLabels(message, MESSAGE_LABELS)),
          ),
          refused > refusals.length && li(span('…'), `and ${count(refused - refusals.length)} more`),
        ),
    );
  }
}

function lacksGroup(line) {
  try {
    const { body, messageGroup, channel } = JSON.parse(line);
    return Boolean(body) && !messageGroup && !channel;
  } catch {
    return false; // the server says what is wrong with it
  }
}

/** The lines of a file after the first `skipped`, as many at a time as one request takes. */
async function* parts(file, skipped) {
  let lines = [];
  let characters = 0;
  let number = 0;
  for await (const line of linesOf(file)) {
    if (++number > skipped) {
      lines.push(line);
      characters += line.length;
    }
    if (lines.length === MAX_LINES || characters > MAX_CHARACTERS) {
      yield lines;
      lines = [];
      characters = 0;
    }
  }
  if (lines.length > 0) {
    yield lines;
  }
}
