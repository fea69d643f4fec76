import { Component } from './preact.module.js';
import { closeLink, tags } from './elements.js';
import { count, messages } from './format.js';
import { focusPanel } from './keys.js';
import { refreshAll } from './query.js';
import { recipients } from './recipients.js';
import { address, NEW } from './route.js';

const { a, article, button, div, form, h2, header, input, label, li, p, progress, span, ul } = tags;

/** The size limit of one import request. */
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

/**
 * @typedef {{
 *   isDirected: boolean,
 *   name?: string,
 *   size?: number,
 *   read: number,
 *   sent: number,
 *   refused: number,
 *   refusals: Schemas['Refusal'][],
 *   leftOut: string[],
 *   ending?: string,
 * }} ImportState
 */

/**
 * Sends the messages of an exported file, and says which lines were refused.
 *
 * @extends {Component<Pick<QueueProps, 'api' | 'route' | 'queue' | 'group'>, ImportState>}
 */
export class ImportPanel extends Component {
  /** @type {ImportState} */
  state = {
    read: 0,
    sent: 0,
    refused: 0,
    refusals: [],
    leftOut: [],
    isDirected: this.props.queue.consumerGroupCount > 1,
  };

  componentDidMount() {
    focusPanel();
  }

  componentWillUnmount() {
    this.run = undefined;
  }

  read = async (event) => {
    const file = event.target.files[0];
    const run = (this.run = {});
    const group = this.state.isDirected ? this.props.group.name : undefined;
    let line = 1;
    this.setState({
      name: file.name,
      size: file.size,
      read: 0,
      sent: 0,
      refused: 0,
      refusals: [],
      leftOut: [],
      ending: 'running',
    });
    try {
      for await (const lines of parts(file)) {
        const done = await this.props.api.request(
          'POST',
          '/import',
          { group },
          new Blob([lines.join('\n')], { type: 'application/x-ndjson' }),
        );
        const first = line;
        line += lines.length;
        this.setState(({ read, sent, refused, refusals, leftOut }) => ({
          read: read + new Blob(lines).size + lines.length,
          sent: sent + done.sent,
          refused: refused + done.refused,
          refusals: [...refusals, ...done.refusals.map((each) => ({ ...each, line: first + each.line - 1 }))].slice(
            0,
            MAX_SHOWN,
          ),
          leftOut: [...new Set([...leftOut, ...done.leftOut])],
        }));
        if (done.stoppedAt) {
          throw new Error(
            `The database is not responding. Nothing was sent from line ${count(first + done.stoppedAt - 1)} onward.`,
          );
        }
        if (this.run !== run) {
          this.setState({ ending: `Stopped after line ${count(line - 1)}.` });
          break;
        }
      }
      this.setState(({ ending }) => ({ ending: ending === 'running' ? undefined : ending }));
    } catch (failure) {
      this.setState({ ending: `${failure.message} The file was sent up to line ${count(line - 1)}.` });
    }
    refreshAll();
  };

  stop = () => {
    this.run = undefined;
  };

  render() {
    const {
      queue,
      group,
      route: { filters },
    } = this.props;
    const { name, size, read, sent, refused, refusals, leftOut, ending, isDirected } = this.state;
    const isRunning = ending === 'running';
    const choose = isRunning ? undefined : (value) => this.setState({ isDirected: value });
    return article(
      { class: 'message', tabindex: -1, 'aria-label': 'Import messages' },
      header(h2('Import messages'), closeLink(address({ queue, filters }))),
      p(a({ href: address({ queue, message: NEW, filters }) }, 'Send a single message instead')),
      form(
        { class: 'compose' },
        recipients(queue, group, isDirected, choose),
        label(
          'File with one JSON message per line, such as an export from any queue',
          input({ type: 'file', accept: '.ndjson,.jsonl,.json,.txt', disabled: isRunning, onChange: this.read }),
        ),
        name &&
          div(
            { class: 'fields', role: 'status' },
            isRunning && progress({ value: read, max: size, 'aria-label': 'Import' }),
            p(
              `${isRunning ? 'Importing' : 'Imported'} ${messages(sent)}${isRunning ? '…' : ` from ${name}.`}`,
              refused > 0 &&
                span({ class: 'alarm' }, ` ${count(refused)} ${refused === 1 ? 'line was' : 'lines were'} rejected.`),
            ),
            leftOut.length > 0 &&
              p(
                { class: 'note' },
                `Ignored fields that this queue does not support: ${leftOut.map((field) => FIELDS[field]).join(', ')}.`,
              ),
            isRunning
              ? p(button({ type: 'button', onClick: this.stop }, 'Stop'))
              : ending && p({ class: 'alarm', role: 'alert' }, ending),
          ),
        refusals?.length > 0 &&
          ul(
            { class: 'refusals' },
            refusals.map(({ line, message }) => li({ key: line }, span(`Line ${count(line)}`), message)),
            refused > refusals.length && li(span('…'), `and ${count(refused - refusals.length)} more`),
          ),
      ),
    );
  }
}

/** The lines of a file, a few at a time, however large it is. */
async function* parts(file) {
  let lines = [];
  let characters = 0;
  let rest = '';
  const reader = file.stream().pipeThrough(new TextDecoderStream()).getReader();
  for (let { value, done } = await reader.read(); !done; { value, done } = await reader.read()) {
    const complete = (rest + value).split('\n');
    rest = complete.pop();
    for (const line of complete) {
      lines.push(line);
      characters += line.length;
      if (lines.length === MAX_LINES || characters > MAX_CHARACTERS) {
        yield lines;
        lines = [];
        characters = 0;
      }
    }
  }
  if (rest || lines.length > 0) {
    yield [...lines, ...(rest ? [rest] : [])];
  }
}
