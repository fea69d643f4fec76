/** What the forms for sending and publishing share. */

import { content } from './body.js';
import { tags } from './elements.js';
import { checkDistinct } from './form.js';
import { size } from './format.js';

const { button, div, fieldset, input, label, legend, option, select, textarea } = tags;

/** The fields' labels, by the names that the APIs' errors use. */
export const MESSAGE_LABELS = {
  body: 'Body',
  content: 'Body',
  MessageBody: 'Body',
  MessageAttributes: 'Attributes',
  UserProperties: 'Attributes',
  'metadata.customProperties': 'Attributes',
  customProperties: 'Attributes',
  BinaryValue: 'Base64 value',
  messageGroup: 'Message group',
  MessageGroupId: 'Message group',
  deduplicationId: 'Deduplication ID',
  MessageDeduplicationId: 'Deduplication ID',
  messageDeduplicationId: 'Deduplication ID',
  'metadata.channelId': 'Channel',
  channelId: 'Channel',
  DelaySeconds: 'Delay in seconds',
  MessageTag: 'Tag',
};

/**
 * A field that keeps the line endings of its text, which browsers would all turn into LF.
 *
 * @param {string} text
 * @param {(text: string) => void} change
 * @param {Record<string, any>} attributes with `rows` for more than one line
 */
export function textField(text, change, attributes) {
  return (attributes.rows ? textarea : input)({
    ...(!attributes.rows && { type: 'text' }),
    ...attributes,
    value: text.replace(/\r\n?/g, '\n'),
    spellcheck: false,
    onInput: (event) => change(withLineEndings(event.target.value, text)),
  });
}

/** Gives the lines before and after an edit their old endings, and new lines the text's first ending. */
function withLineEndings(edited, text) {
  const endings = text.match(/\r\n?|\n/g) ?? [];
  const [before, after] = [text, edited].map((each) => each.split(/\r\n?|\n/));
  const firstEdited = after.findIndex((line, i) => line !== before[i]);
  const shift = before.length - after.length;
  const ending = (i) =>
    (i < firstEdited || firstEdited < 0 ? endings[i] : i + shift >= firstEdited && endings[i + shift]) ||
    endings[0] ||
    '\n';
  return after.map((line, i) => (i < after.length - 1 ? line + ending(i) : line)).join('');
}

/**
 * Returns the attributes to send, without the rows that were left empty.
 *
 * @param {Schemas['Attribute'][]} rows
 */
export function filledAttributes(rows) {
  const filled = rows.filter(({ name, value }) => name || value);
  checkDistinct(
    filled.map(({ name }) => name),
    'attributes',
  );
  // Spaces can be part of a text, but never of a number, a truth value or Base64
  return filled.map((row) => (/^(number|binary|boolean)/i.test(row.type) ? { ...row, value: row.value.trim() } : row));
}

/** The fields for the attributes of a message. `change` gets an object with the new `attributes`. */
export function attributeFields(attributes, types, change) {
  const changeOne = (i, changes) =>
    change({ attributes: attributes.map((each, j) => (i === j ? { ...each, ...changes } : each)) });
  const last = attributes.length;
  return fieldset(
    legend('Attributes'),
    attributes.map(({ name, type, value }, i) =>
      div(
        { class: 'attribute', key: i },
        input({
          type: 'text',
          placeholder: 'Name',
          'aria-label': `Attribute ${i + 1} name`,
          value: name,
          spellcheck: false,
          onInput: (event) => changeOne(i, { name: event.target.value }),
        }),
        types.length > 0 &&
          select(
            {
              'aria-label': `Attribute ${i + 1} type`,
              value: type,
              onChange: (event) => changeOne(i, { type: event.target.value }),
            },
            [...new Set([...types, type])].map((each) => option({ value: each }, each)),
          ),
        textField(value, (text) => changeOne(i, { value: text }), {
          placeholder: /^binary/i.test(type) ? 'Base64 value' : 'Value',
          'aria-label': `Attribute ${i + 1} value`,
          rows: /[\r\n]/.test(value) ? 2 : undefined,
        }),
        button(
          {
            type: 'button',
            class: 'quiet',
            'aria-label': `Remove attribute ${i + 1}`,
            title: 'Remove',
            onClick: () => change({ attributes: attributes.filter((_, j) => i !== j) }),
          },
          '×',
        ),
      ),
    ),
    button(
      {
        type: 'button',
        class: 'quiet add',
        onClick: () => change({ attributes: [...attributes, { name: '', type: types[0], value: '' }] }),
      },
      last ? '+ Add another' : '+ Add an attribute',
    ),
  );
}

/**
 * Asks whether a body for MNS is sent in Base64.
 *
 * @param {boolean} isEncoded
 * @param {(changes: { isEncoded: boolean }) => void} change
 */
export const base64Field = (isEncoded, change) =>
  label(
    { class: 'check', title: 'The MNS SDKs for Java, Python and PHP use Base64. Those for Node and Go do not' },
    input({ type: 'checkbox', checked: isEncoded, onChange: (event) => change({ isEncoded: event.target.checked }) }),
    'Send as Base64',
  );

export function newId() {
  return Array.from(crypto.getRandomValues(new Uint8Array(12)), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Names the format of a body, so that the user notices invalid JSON before sending it. */
export function description(body) {
  const { kind } = content(body);
  const isBroken = kind === 'Text' && /^\s*[{[]/.test(body);
  return `${isBroken ? 'Invalid JSON' : kind} · ${size(new TextEncoder().encode(body).length)}`;
}
