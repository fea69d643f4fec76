import { h } from './preact.module.js';
import { isArchive, OUTCOMES } from './archive.js';
import { ColumnChooser } from './columns.js';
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
const OPERATORS = ['=', '!=', '<', '<=', '>', '>='];
/** In place of an operator, for a link with a message's own value, whose quotes and spaces are no syntax. */
export const EXACTLY = 'is exactly';
const PERIODS = [
  ['', 'Any time'],
  ['hour', 'Last hour'],
  ['day', 'Last 24 hours'],
  ['today', 'Today'],
  ['yesterday', 'Yesterday'],
  ['~', 'Between…'],
];
const HOUR = 3600_000;
/** Stands in the address for a time that is only partly filled in. The server refuses it, so nothing can be done. */
const INCOMPLETE = 'incomplete';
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
 * The text or condition that an address searches for, as it was typed. The server ignores a blank text, so that is no
 * search, and neither is a name alone.
 *
 * @param {Filters} filters
 */
export function selection({ by, name = '', op = '=', value }) {
  if (!by) {
    return value?.trim() ? { search: value } : {};
  }
  if (!value) {
    return /[=<>]/.test(name) ? { where: `${by}.${name}` } : {};
  }
  return op === EXACTLY ? { [`${by}.${name}`]: value } : { where: `${by}.${name} ${op} ${value}` };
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
  return Object.values(others).some((value) => value !== undefined);
}

/**
 * The text that is searched for in bodies, if any.
 *
 * @param {Filters} filters
 */
export function searchedText({ by, name, op = '=', value }) {
  return !by || (by === 'body' && name && op === '=') ? value : undefined;
}

/** The start and the end of a period. In an archive, it is about when messages finished. */
function period(sent, now) {
  const midnight = new Date(now).setHours(0, 0, 0, 0);
  const [from, until] =
    {
      hour: [now - HOUR],
      day: [now - 24 * HOUR],
      today: [midnight],
      yesterday: [new Date(midnight).setDate(new Date(midnight).getDate() - 1), midnight],
    }[sent] ?? [];
  const text = (time) => (time === undefined ? undefined : new Date(time).toISOString());
  return from === undefined ? ends(sent).map((time) => time || undefined) : [text(from), text(until)];
}

/** The two times of a period such as `2027-01-05T08:00:00.000Z~`. */
const ends = (sent = '') => [...sent.split('~'), ''].slice(0, 2);

/**
 * Describes the search in words that follow "messages".
 *
 * @param {Filters} filters
 * @param {string} [api] needed for a state or a message group
 */
export function described(
  {
    state,
    by,
    name,
    op,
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
  const quoted = (text) => (text === text.trim() ? start(text) : `“${start(text)}”`);
  const when =
    { hour: 'in the last hour', day: 'in the last 24 hours', today: 'today', yesterday: 'yesterday' }[sent] ??
    ends(sent)
      .flatMap((time, i) => (time ? `${['after', 'before'][i]} ${new Date(time).toLocaleString()}` : []))
      .join(' and ');
  const parts = [
    state && `are ${stateNames(api)[state]?.toLowerCase()}`,
    value?.trim() && !by && `contain “${start(value)}”`,
    value && by && `have ${name} ${OPERATORS.includes(op) ? op : '='} ${quoted(value)}`,
    !value && selection({ by, name }).where && `have ${name}`,
    messageGroup && `are in ${groupWords(api).one} ${messageGroup}`,
    source && `came from ${source}`,
    withoutAttribute && `have no ${withoutAttribute} attribute`,
    emptyAttribute && `have an empty ${emptyAttribute} attribute`,
    withoutSource && 'came from no other queue',
    CAUSES[cause]?.[1],
    isArchived && { deleted: 'were deleted', expired: 'expired', removed: 'were removed in the console' }[outcome],
    when && `${isArchived ? 'finished' : 'were sent'} ${when}`,
  ].filter(Boolean);
  return parts.length > 0 ? ` that ${parts.join(' and ')}` : '';
}

/**
 * The fields for a text, or for a condition on a JSON field or an attribute.
 *
 * @param {Filters} filters
 * @param {string} placeholder for a text
 */
export function conditionFields({ by = '', name = '', op = '=', value = '' }, placeholder) {
  return [
    select(
      { 'aria-label': 'Search in', value: by, onChange: (event) => filter({ by: event.target.value, op: '' }) },
      KINDS.map(([key, title]) => option({ value: key }, title)),
    ),
    by &&
      nameField({
        label: 'Name',
        value: name,
        choose: (text) => filter({ name: text }),
        placeholder: by === 'body' ? 'customer.id' : 'name',
      }),
    by &&
      select(
        { 'aria-label': 'Operator', value: op, onChange: changed('op') },
        [...new Set([...OPERATORS, op])].map((each) => option({ value: each }, each)),
      ),
    h(SearchField, {
      key: 'text',
      placeholder: by ? 'value' : placeholder,
      label: 'Search text',
      value,
      search: (text) => filter({ value: text }),
    }),
  ];
}

const changed = (field) => (event) => filter({ [field]: event.target.value });

/**
 * A partly filled field has no value, and fires no event as long as it has none, so each key is checked.
 *
 * @param {string[]} times
 * @param {number} index which of them it shows
 */
function timeField(title, times, index) {
  const read = ({ target: { value, validity } }) => {
    const time = validity.valid ? value && new Date(value).toISOString() : INCOMPLETE;
    const isShown = validity.valid && times[index] !== INCOMPLETE && value === local(times[index]);
    isShown || filter({ sent: times.with(index, time).join('~') });
  };
  return input({
    type: 'datetime-local',
    max: '9999-12-30T23:59',
    'aria-label': title,
    'aria-invalid': times[index] === INCOMPLETE,
    title,
    value: local(times[index]),
    onChange: read,
    onKeyUp: read,
    onBlur: read,
  });
}

/**
 * The filter controls of the message list. Their state is in the address.
 *
 * @param {{ filters: Filters, api: string, isOrdered: boolean, bodies: (string | undefined)[] }} props
 */
export function SearchForm({ filters, api, isOrdered, bodies }) {
  const { order = '', sent = '' } = filters;
  const timed = isArchive(filters) ? 'Finished' : 'Sent';
  const isOwn = sent.includes('~');
  return form(
    { class: 'filters', role: 'search', onSubmit: (event) => event.preventDefault() },
    conditionFields(filters, 'Search messages'),
    select(
      { 'aria-label': timed, value: isOwn ? '~' : sent, onChange: changed('sent') },
      PERIODS.map(([key, title]) => option({ value: key }, title)),
    ),
    isOwn && ['after', 'before'].map((side, i) => timeField(`${timed} ${side}`, ends(sent), i)),
    sent.includes(INCOMPLETE) &&
      span({ class: 'note', role: 'status' }, 'Fill in the whole date and time, or clear it.'),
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

/** A time in the form that its field expects. */
function local(time) {
  const date = new Date(time);
  return Number.isFinite(date.getTime())
    ? new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16)
    : '';
}
