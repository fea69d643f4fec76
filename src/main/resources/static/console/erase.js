import { Component } from './preact.module.js';
import { get, request } from './api.js';
import { ask } from './dialog.js';
import { dismissButton, tags } from './elements.js';
import { wording } from './preview.js';
import { Query } from './query.js';

const { div, li, span, ul } = tags;

const POLL_INTERVAL = 300;

/**
 * Shows the server's preview of erasing a search's matches, and then starts that.
 *
 * @param {string | undefined} account
 * @param {Record<string, string>} filter as the server names it
 * @param {string} what the filter in words
 * @param {(id: string) => void} started
 */
export function erase(account, filter, what, started) {
  const scope = `This applies to all messages${what}, in ${account ? 'the selected account' : 'all accounts'}.`;
  const lookUp = async (before) => {
    const preview = await (before
      ? get(`/previews/erasures/${/** @type {'id'} */ (before.id)}`)
      : request('POST', `/previews/erasures`, { account: account || undefined }, { filter }));
    const { id, status, notes } = preview;
    const places = notes.filter(({ kind }) => kind === 'place');
    const start = async () => {
      await request('POST', `/erasures/${id}/start`, {}, { filter });
      started(id);
    };
    return {
      ...wording({ ...preview, notes: notes.filter((note) => !places.includes(note)) }, scope),
      id,
      isPartial: status === 'counting',
      details:
        places.length > 0 &&
        ul(
          { class: 'places' },
          places.map(({ text }) => li(text)),
        ),
      declined: () => request('DELETE', `/previews/erasures/${id}`).catch(() => undefined), // or else it expires
      run: status === 'ready' && !notes.some(({ kind }) => kind === 'nothing') ? start : undefined,
    };
  };
  ask({ title: 'Counting…', action: 'Erase', isDangerous: true, lookUp });
}

/**
 * Shows the progress and the result of an erasure.
 *
 * @extends {Component<{ id: string, ended: () => void, dismiss: () => void }>}
 */
export class ErasureNotice extends Component {
  erasure = new Query(
    this,
    async (before) => {
      const erasure = await get(`/erasures/${/** @type {'id'} */ (this.props.id)}`);
      erasure.status !== 'running' && erasure.status !== before?.status && this.props.ended();
      return erasure;
    },
    { every: (erasure) => (erasure?.status === 'running' ? POLL_INTERVAL : Infinity) },
  );

  render() {
    const { data, refusal } = this.erasure;
    const hasFailed = Boolean(refusal) || data?.status === 'failed';
    return div(
      { class: 'notice', role: hasFailed ? 'alert' : 'status' },
      span({ class: hasFailed && 'alarm' }, refusal?.message ?? data?.text ?? 'Erasing…'),
      (hasFailed || data?.status === 'completed') && dismissButton(this.props.dismiss),
    );
  }
}
