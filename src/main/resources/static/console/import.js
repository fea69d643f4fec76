import { Component } from './preact.module.js';
import { Change } from './change.js';
import { closeLink, reveal, tags } from './elements.js';
import { count, messages } from './format.js';
import { FileImport } from './import-file.js';
import { focusPanel } from './keys.js';
import { recipients } from './recipients.js';
import { address, NEW } from './route.js';
import { capitalized, groupWords } from './states.js';

const { a, article, button, div, fieldset, form, h2, header, input, label, legend, li, p, progress, span, ul } = tags;

const FIELDS = {
  delay: 'delay',
  priority: 'priority',
  channel: 'channel',
  messageGroup: 'message group',
  deduplicationId: 'deduplication ID',
};

/**
 * @typedef {{ isDirected: boolean, messageGroup: string, asksAboutBodies: boolean, convertBodies?: boolean }}
 *   ImportState
 */

/**
 * Has a whole file checked, and then sends its messages. Says why it is refused, or what the messages lose.
 *
 * @extends {Component<Pick<QueueProps, 'api' | 'route' | 'queue' | 'group'>, ImportState>}
 */
export class ImportPanel extends Component {
  /** @type {ImportState} */
  state = { isDirected: this.props.queue.consumerGroupCount > 1, messageGroup: '', asksAboutBodies: false };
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
    this.setState({ asksAboutBodies: false, convertBodies: undefined });
    this.change.reset();
  };

  isUnfinished() {
    const { job, change } = this;
    return Boolean(job) && !job.isComplete && (job.done > 0 || job.isUnknown || change.isInDoubt);
  }

  /** @param {boolean} isDryRun */
  run(isDryRun) {
    const { job, change } = this;
    const { api, group } = this.props;
    const { isDirected, messageGroup, convertBodies } = this.state;
    const { isInDoubt } = change;
    const continues = this.isUnfinished();
    if (!continues) {
      // Otherwise they stay as they were checked, even if the page has turned to another group
      this.options = {
        group: isDirected ? group.name : undefined,
        messageGroup: messageGroup || undefined,
        convertBodies,
      };
    }
    const { options } = this;
    const post = (path) => (parameters, bytes) => api.request('POST', path, { ...options, ...parameters }, bytes);
    const progressed = () => change.update();
    const work = async () => {
      Object.assign(job, { isStopped: false, isUnknown: false });
      if (!continues) {
        await job.check(post('/import/check'), progressed).catch((failure) => {
          failure.code === 'ConvertBodiesNeeded' && this.setState({ asksAboutBodies: true });
          throw new Error(`${failure.message}\nNothing was imported.`, { cause: failure });
        });
      }
      if (job.isChecked && job.checked.refused === 0 && !isDryRun) {
        await job.send(post('/import'), progressed, isInDoubt);
      }
    };
    job && !job.isComplete && change.run(isDryRun ? 'Check' : 'Import', work);
  }

  start = (event) => {
    event.preventDefault();
    this.run(false);
  };

  render() {
    const {
      queue,
      group,
      route: { filters },
    } = this.props;
    const { isDirected, messageGroup, asksAboutBodies } = this.state;
    const { job, change } = this;
    const disabled = change.isRunning || this.isUnfinished();
    const isIdle = !change.isBusy && job && !job.isComplete;
    return article(
      { class: 'message', tabindex: -1, 'aria-label': 'Import messages' },
      header(h2('Import messages'), closeLink(address({ queue, filters }))),
      p(a({ href: address({ queue, message: NEW, filters }) }, 'Send a single message instead')),
      form(
        { class: 'compose', onSubmit: this.start, onInput: () => change.edited() },
        label(
          'File with JSON messages: an export from any queue, or the output of aws sqs receive-message',
          input({
            type: 'file',
            accept: '.ndjson,.jsonl,.json,.txt',
            disabled: change.isRunning,
            onClick: ({ target }) => (target.value = ''), // or choosing the corrected file would be no change
            onChange: this.choose,
          }),
        ),
        queue.fifo &&
          label(
            `${capitalized(groupWords(queue.api).one)} for messages that have none`,
            input({
              type: 'text',
              value: messageGroup,
              spellcheck: false,
              disabled,
              onInput: (event) => this.setState({ messageGroup: event.target.value }),
            }),
          ),
        asksAboutBodies && this.bodies(disabled),
        recipients(queue, group, isDirected, disabled ? undefined : (value) => this.setState({ isDirected: value })),
        (job?.isUnknown && this.choices()) ||
          p(
            { class: 'actions' },
            button({ type: 'submit', class: 'main', disabled: !isIdle }, 'Import'),
            button({ type: 'button', disabled: !isIdle || disabled, onClick: () => this.run(true) }, 'Check only'),
          ),
        div({ role: 'status' }, this.status()),
        this.failure(),
      ),
    );
  }

  bodies(disabled) {
    const choice = (value, title) =>
      label(
        { class: 'check' },
        input({
          type: 'radio',
          name: 'bodies',
          disabled,
          checked: this.state.convertBodies === value,
          onChange: () => this.setState({ convertBodies: value }),
        }),
        title,
      );
    return fieldset(
      { class: 'destination' },
      legend('Bodies'),
      choice(true, this.props.queue.api === 'MNS' ? 'Encode them in Base64' : 'Decode them from Base64'),
      choice(false, 'Leave them as they are'),
    );
  }

  skip = (event) => {
    this.job.finishPart();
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
          job.isUnknown ? 'Send them again' : 'Continue',
        ),
        job.isUnknown && button({ type: 'button', disabled, onClick: this.skip }, 'Skip them'),
      )
    );
  }

  failure() {
    const { failure } = this.change;
    return failure && p({ class: 'alarm refusal lines', role: 'alert', ref: reveal }, failure);
  }

  /** Also appears at the top of the page, if the panel is closed meanwhile. */
  status() {
    const { job } = this;
    const { isRunning } = this.change;
    if (!job || (!isRunning && !job.isChecked)) {
      return undefined;
    }
    const hasSent = job.done > 0 || this.isUnfinished();
    const { refused, refusals, leftOut, differences } = hasSent ? job.imported : job.checked;
    const others = [...refusals.values()].reduce((rest, each) => rest - each.messages, refused);
    return div(
      { class: 'import' },
      isRunning && progress({ value: job.offset, max: job.file.size || 1, 'aria-label': 'Import' }),
      p(
        { class: !hasSent && refused > 0 && 'alarm' },
        this.summary(hasSent),
        isRunning && button({ type: 'button', onClick: () => (job.isStopped = true) }, 'Stop'),
      ),
      hasSent &&
        !isRunning &&
        !job.isComplete &&
        p({ class: 'alarm' }, `Stopped after message ${count(job.done)} of ${count(job.total)}.`),
      refused > 0 &&
        ul(
          { class: 'refusals' },
          [...refusals.values()].map(({ place, message, messages: number }) =>
            li({ key: message }, span(place), message + (number > 1 ? ` (and ${count(number - 1)} more)` : '')),
          ),
          others > 0 && li(span('…'), `and ${count(others)} more, for other reasons`),
        ),
      leftOut.size > 0 &&
        p(
          { class: 'note' },
          `Ignored fields that this queue does not support: ${[...leftOut].map((field) => FIELDS[field]).join(', ')}.`,
        ),
      [...differences].map(([text, number]) => p({ key: text, class: 'note' }, `${text}: ${messages(number)}.`)),
    );
  }

  summary(hasSent) {
    const { file, total, isChecked, checked, imported } = this.job;
    if (this.change.isRunning) {
      return isChecked
        ? `Importing ${file.name}: ${messages(imported.sent)} so far. `
        : `Checking ${file.name}: ${messages(total)} so far. `;
    }
    if (hasSent) {
      const discarded = imported.refused > 0 ? ` The queue has discarded ${count(imported.refused)}.` : '';
      return `Imported ${messages(imported.sent)} from ${file.name}.${discarded}`;
    }
    return checked.refused > 0
      ? `Nothing was imported. The queue refuses ${count(checked.refused)} of ${messages(checked.selected)}.`
      : `Found ${messages(checked.selected)} to import in ${file.name}.`;
  }
}
