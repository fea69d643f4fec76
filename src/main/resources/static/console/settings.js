import { Component, h } from './preact.module.js';
import { server } from './api.js';
import { archiveSetting } from './archive.js';
import { content } from './body.js';
import { queueAddress } from './command.js';
import { ask } from './dialog.js';
import { copyButton, tags, when } from './elements.js';
import { count, period, size } from './format.js';
import { AttributesForm } from './attributes-form.js';
import { wording } from './preview.js';
import { ONCE, Query } from './query.js';
import { attributeNames, isFixed, labelOf, queueFormat, unit } from './schema.js';
import { address } from './route.js';

const { a, button, dd, div, dl, dt, h2, pre, section, small, span } = tags;

/** @typedef {{ isOpen?: boolean }} SettingsState */

/**
 * The attributes and tags of a queue, to read and to change.
 *
 * @extends {Component<Pick<QueueProps, 'api' | 'queue'>, SettingsState>}
 */
export class Settings extends Component {
  /** @type {SettingsState} */
  state = {};
  format = new Query(this, () => queueFormat(this.props.queue.api), ONCE);

  close = () => this.setState({ isOpen: false });

  save = async (changes) => {
    const { api } = this.props;
    if (Object.keys(changes).length > 0) {
      const preview = await api.preview('settings', { mergeTags: true }, changes);
      if (preview.warnings.length > 0) {
        await new Promise((run, reject) => {
          const declined = () => reject(new Error('Nothing was saved.'));
          ask({ ...wording(preview), action: 'Shorten', isDangerous: true, run, declined });
        });
      }
      await api.request('PATCH', '', { mergeTags: true }, changes);
    }
  };

  render() {
    const { queue } = this.props;
    const { isOpen } = this.state;
    const format = this.format.data;
    return div(
      { class: 'settings' },
      section(
        div(
          { class: 'title' },
          h2('Settings'),
          !server.readOnly &&
            !isOpen &&
            button({ type: 'button', onClick: () => this.setState({ isOpen: true }) }, 'Edit'),
        ),
        isOpen && format ? this.form(queue, format) : shown(queue),
      ),
    );
  }

  form(queue, format) {
    const names = attributeNames(format).filter(
      (name) => !isFixed(name, format[name]) && (queue.fifo || !/FIFO only/.test(format[name].description)),
    );
    return h(AttributesForm, {
      format,
      names,
      fifo: queue.fifo,
      siblings: queue,
      values: present(queue, names),
      latest: async () => present(await this.props.api.get(''), names),
      action: 'Save',
      submit: this.save,
      done: this.close,
      cancel: this.close,
    });
  }
}

/** @param {Queue} queue */
function present({ archive, attributes, tags: given, deadLetterQueue, maxReceiveCount }, names) {
  const target = deadLetterQueue && { name: deadLetterQueue, maxReceiveCount: String(maxReceiveCount) };
  const values = {
    ...attributes,
    archive: archive.setting,
    tags: given,
    freeformTags: given,
    deadLetterQueue: target,
    DlqPolicy: target,
  };
  return Object.fromEntries(names.filter((name) => values[name] !== undefined).map((name) => [name, values[name]]));
}

/** @param {Queue} queue */
function shown(queue) {
  const { api, account, region, attributes, deadLetterQueue, maxReceiveCount, created, modified } = queue;
  const rows = Object.entries(api === 'OCI' ? attributes : { url: queueAddress(queue).text, ...attributes })
    .filter(([name, value]) => value && name !== 'RedrivePolicy')
    .map(([name, value]) => [span({ title: name }, labelOf(name)), readable(name, value)]);
  if (deadLetterQueue) {
    rows.push([
      labelOf('deadLetterQueue'),
      [
        a({ href: address({ queue: { api, account, region, key: deadLetterQueue } }) }, deadLetterQueue),
        ` after ${count(maxReceiveCount)} ${maxReceiveCount === 1 ? 'receive' : 'receives'}`,
      ],
    ]);
  }
  return [
    pairs([
      ...rows,
      ['Archive', archiveSetting(queue)],
      ['Created', when(created, new Date(created).toLocaleString())],
      ['Last modified', when(modified, new Date(modified).toLocaleString())],
    ]),
    Object.keys(queue.tags).length > 0 && [h2('Tags'), pairs(Object.entries(queue.tags))],
  ];
}

function readable(name, value) {
  if (['url', 'QueueArn', 'id'].includes(name)) {
    return [value, copyButton(value)];
  }
  const raw = value >= 60 && small(value);
  switch (unit(name)) {
    case 'seconds':
      return [period(value), raw];
    case 'bytes':
      return [size(value), raw];
    default:
      return value.startsWith('{') ? pre({ tabindex: 0 }, content(value).format?.() ?? value) : value;
  }
}

function pairs(entries) {
  return dl(entries.map(([name, value]) => [dt(name), dd({ dir: 'auto' }, value)]));
}
