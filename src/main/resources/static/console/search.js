import { Component, h } from './preact.module.js';
import { isArchive, OUTCOMES } from './archive.js';
import { ColumnChooser, fieldPath } from './columns.js';
import { nameField, SearchField, tags } from './elements.js';
import { CAUSES } from './reasons.js';
import { filter } from './route.js';
import { capitalized, groupWords, stateNames } from './states.js';

const { button, form, input, option, select, span } = tags;

const KINDS = [
  ['', 'Text or ID'],
  ['body', 'JSON field'],
  ['attribute', 'Attribute'],
];
const PERIODS = [
  ['', 'Any time'],
  ['hour', 'Last hour'],
  ['day', 'Last 24 hours'],
  ['today', 'Today'],
  ['yesterday', 'Yesterday'],
  ['between', 'Between…'],
];
const HOUR = 3600_000;
/** The most characters of a value, such as a stack trace, that a sentence quotes. */
const MAX_QUOTED = 200;

/** The filters that links from other parts of the page can set, with their labels. */
const restrictions = (api) => ({
  messageGroup: capitalized(groupWords(api).one),
  source: 'Dead letters from',
  withoutAttribute: 'Without attribute',
  emptyAttribute: 'With empty attribute',
  withoutSource: 'From no other queue',
  cause: 'Cause:',
});

/**
 * The text, JSON field or attribute that an address searches for, as the server names it. The server ignores a blank
 * text, so that is no search.
 *
 * @param {Filters} filters
 */
export function selection({ by, name = '', value }) {
  const path = by === 'body' ? fieldPath(name) : name;
  return by ? (path && value ? { [`${by}.${path}`]: value } : {}) : value?.trim() ? { search: value } : {};
}

/**
 * Converts the filters in the address to the server's search parameters.
 *
 * @param {Filters} filters those in the address
 * @param {number} now the time of the account
 */
export function criteria(filters, now) {
  const { state, group, sent, messageGroup, source, withoutAttribute, emptyAttribute, withoutSource, cause } = filters;
  const [after, before] = period(sent, now);
  return {
    state,
    group,
    messageGroup,
    source,
    withoutAttribute,
    withoutSource,
    cause,
    ...(emptyAttribute && { [`attribute.${emptyAttribute}`]: '' }),
    ...selection(filters),
    ...(isArchive(filters)
      ? { outcome: filters.outcome, finishedAfter: after, finishedBefore: before }
      : { sentAfter: after, sentBefore: before }),
  };
}

/**
 * Whether messages are selected by more than their state.
 *
 * @param {Filters} filters
 */
export function isSearch(filters) {
  const { state, group, ...others } = criteria(filters, 0);
  return Boolean(filters.sent) || Object.values(others).some((value) => value !== undefined);
}

/**
 * The text that is searched for in bodies, if any.
 *
 * @param {Filters} filters
 */
export function searchedText({ by, name, value }) {
  return !by || (by === 'body' && name) ? value : undefined;
}

/** The start and the end of a period. In an archive, it is about when messages finished. */
function period(sent, now) {
  if (!sent) {
    return [];
  }
  if (sent.includes('~')) {
    return sent.split('~').map((time) => time || undefined);
  }
  const midnight = new Date(now).setHours(0, 0, 0, 0);
  const [from, until] =
    {
      hour: [now - HOUR],
      day: [now - 24 * HOUR],
      today: [midnight],
      yesterday: [new Date(midnight).setDate(new Date(midnight).getDate() - 1), midnight],
    }[sent] ?? [];
  const text = (time) => time && new Date(time).toISOString();
  return [text(from), text(until)];
}

/**
 * Describes the search in words that follow "messages".
 *
 * @param {Filters} filters
 * @param {string} api
 */
export function described(
  {
    state,
    by,
    name,
    value,
    sent,
    messageGroup,
    source,
    withoutAttribute,
    emptyAttribute,
    withoutSource,
    cause,
    outcome,
  },
  api,
) {
  const isArchived = isArchive({ state });
  const start = (text) => (text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED).toWellFormed()}…` : text);
  const parts = [
    state && `are ${stateNames(api)[state]?.toLowerCase()}`,
    value?.trim() && !by && `contain “${start(value)}”`,
    value && by && name?.trim() && `have ${name} = ${value === value.trim() ? start(value) : `“${start(value)}”`}`,
    messageGroup && `are in ${groupWords(api).one} ${messageGroup}`,
    source && `came from ${source}`,
    withoutAttribute && `have no ${withoutAttribute} attribute`,
    emptyAttribute && `have an empty ${emptyAttribute} attribute`,
    withoutSource && 'came from no other queue',
    CAUSES[cause]?.[1],
    isArchived && { deleted: 'were deleted', expired: 'expired', removed: 'were removed in the console' }[outcome],
    sent &&
      `${isArchived ? 'finished' : 'were sent'} ${
        { hour: 'in the last hour', day: 'in the last 24 hours', today: 'today', yesterday: 'yesterday' }[sent] ??
        sent
          .split('~')
          .map((time) => time && new Date(time).toLocaleString())
          .join(' to ')
      }`,
  ].filter(Boolean);
  return parts.length > 0 ? ` that ${parts.join(' and ')}` : '';
}

/** @typedef {{ isBetween?: boolean }} SearchFormState */

/**
 * The filter controls of the message list. Their state is in the address.
 *
 * @extends {Component<{
 *   filters: Filters,
 *   api: string,
 *   isOrdered: boolean,
 *   bodies: (string | undefined)[],
 * }, SearchFormState>}
 */
export class SearchForm extends Component {
  /** @type {SearchFormState} */
  state = {};

  choosePeriod = (event) => {
    const chosen = event.target.value;
    this.setState({ isBetween: chosen === 'between' });
    chosen === 'between' || filter({ sent: chosen });
  };

  changePeriod(index, text) {
    const times = this.props.filters.sent?.includes('~') ? this.props.filters.sent.split('~') : ['', ''];
    times[index] = text && new Date(text).toISOString();
    filter({ sent: times.some(Boolean) ? times.join('~') : '' });
  }

  render() {
    const { filters, api, isOrdered, bodies } = this.props;
    const { isBetween } = this.state;
    const { by = '', name = '', value = '', order = '', sent = '' } = filters;
    const changed = (field) => (event) => filter({ [field]: event.target.value });
    const timed = isArchive(filters) ? 'Finished' : 'Sent';
    const isOwn = isBetween || sent.includes('~');
    const times = sent.includes('~') ? sent.split('~') : ['', ''];
    return form(
      { class: 'filters', role: 'search', onSubmit: (event) => event.preventDefault() },
      select(
        { 'aria-label': 'Search in', value: by, onChange: changed('by') },
        KINDS.map(([key, title]) => option({ value: key }, title)),
      ),
      by &&
        nameField({
          label: 'Name',
          value: name,
          choose: (text) => filter({ name: text }),
          placeholder: by === 'body' ? 'customer.id' : 'name',
        }),
      h(SearchField, {
        key: 'text',
        placeholder: by ? 'is exactly' : 'Search messages',
        label: 'Search text',
        value,
        search: (text) => filter({ value: text }),
      }),
      select(
        { 'aria-label': timed, value: isOwn ? 'between' : sent, onChange: this.choosePeriod },
        PERIODS.map(([key, title]) => option({ value: key }, title)),
      ),
      isOwn &&
        ['after', 'before'].map((title, i) =>
          input({
            type: 'datetime-local',
            'aria-label': `${timed} ${title}`,
            title: `${timed} ${title}`,
            value: local(times[i]),
            onChange: (event) => this.changePeriod(i, event.target.value),
          }),
        ),
      isArchive(filters) &&
        select(
          { 'aria-label': 'Outcome', value: filters.outcome ?? '', onChange: changed('outcome') },
          option({ value: '' }, 'Any outcome'),
          Object.entries(OUTCOMES).map(([key, title]) => option({ value: key }, title)),
        ),
      isOrdered &&
        select(
          { 'aria-label': 'Order', value: order, onChange: changed('order') },
          option({ value: '' }, 'Newest first'),
          option({ value: 'oldest' }, 'Oldest first'),
        ),
      h(ColumnChooser, { filters, bodies }),
      Object.entries(restrictions(api))
        .filter(([key]) => filters[key])
        .map(([key, title]) =>
          span(
            { key, class: 'restriction' },
            title,
            filters[key] !== 'true' &&
              span({ dir: 'auto' }, (key === 'cause' && CAUSES[filters.cause]?.[0]) || filters[key]),
            button(
              {
                type: 'button',
                class: 'quiet',
                'aria-label': `Remove filter: ${filters[key] === 'true' ? title : `${title} ${filters[key]}`}`,
                onClick: () => filter({ [key]: '' }),
              },
              '×',
            ),
          ),
        ),
    );
  }
}

/** A time in the form that its field expects. */
function local(time) {
  const date = time && new Date(time);
  return date ? new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16) : '';
}
