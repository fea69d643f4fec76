import { Component } from './preact.module.js';
import { copyButton, tags } from './elements.js';
import { foldable, isJson } from './json.js';
import { contains, highlighted } from './text.js';

const { button, div, pre, small } = tags;

const MAX_DUMPED = 64_000;
const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;
const UNPRINTABLE = /[\0-\x08\x0e-\x1f\ufffd]/;
const NAME = /[^<>/\s]+/;
const XML_TOKENS = /<!--[^]*?-->|<!\[CDATA\[[^]*?]]>|<[^>]+>|[^<]+/g;

/**
 * A body in the form that is easiest to read, with buttons for the others.
 *
 * @extends {Component<{
 *   body: string,
 *   decodedBody?: string,
 *   isBinary?: boolean,
 *   searched?: string,
 * }, { chosen?: string, isTall?: boolean }>}
 */
export class Body extends Component {
  /** Formatting a megabyte takes a while. */
  shouldComponentUpdate(props, state) {
    return state !== this.state || Object.keys(props).some((name) => props[name] !== this.props[name]);
  }

  render() {
    const { body, decodedBody, isBinary, searched } = this.props;
    const { chosen, isTall } = this.state;
    const { kind, format } = content(body, isBinary);
    const inner = decodedBody !== undefined && decodedBody !== decoded(body) ? content(decodedBody) : undefined;
    const forms = {
      ...(inner && { Content: inner.format ?? (() => highlighted(decodedBody, searched)) }),
      ...(format && { [inner ? 'Envelope' : 'Formatted']: format }),
      'As sent': () => highlighted(body || ' ', searched),
    };
    const names = Object.keys(forms);
    const isMatchOutside = inner && !contains(decodedBody, searched) && contains(body, searched);
    const shown = chosen ?? names[isMatchOutside ? 1 : 0];
    return div(
      { class: `content ${isTall ? 'tall' : ''}` },
      div(
        { class: 'bar' },
        small(inner ? `${inner.kind} in an envelope` : kind),
        names.length > 1 &&
          names.map((name) =>
            button(
              {
                type: 'button',
                class: 'quiet',
                'aria-pressed': name === shown,
                onClick: () => this.setState({ chosen: name }),
              },
              name,
            ),
          ),
        button(
          { type: 'button', class: 'quiet expand', onClick: () => this.setState({ isTall: !isTall }) },
          isTall ? 'Collapse' : 'Expand',
        ),
        copyButton(shown === 'Content' ? decodedBody : body, shown === 'Content' ? 'Copy content' : 'Copy body'),
      ),
      pre({ key: shown, tabindex: 0, ref: revealMatch }, forms[shown](searched)),
    );
  }
}

/** @param {HTMLElement | null} text */
function revealMatch(text) {
  queueMicrotask(() => {
    const match = text?.querySelector('mark');
    match && text.scrollTo({ top: match.offsetTop - text.clientHeight / 2 });
  });
}

/**
 * Detects the format of a message body.
 *
 * @param isBinary whether it is Base64 because it is no text
 * @returns {{ kind: string, format?: (searched?: string) => import('./preact.module.js').ComponentChildren }} its kind
 *   and, if another form is easier to read, a function that makes it
 */
export function content(body, isBinary = false) {
  if (isBinary) {
    return { kind: 'Binary', format: () => dump(fromBase64(body)) };
  }
  const known = structured(body);
  if (known) {
    return known;
  }
  if (looksEncoded(body)) {
    // clients of MNS send all texts like this
    const bytes = fromBase64(body);
    const text = decode(bytes);
    const inner =
      text === undefined
        ? { kind: 'binary', format: () => dump(bytes) }
        : (structured(text) ?? { kind: 'text', format: (searched) => highlighted(text, searched) });
    return { kind: `Base64-encoded ${inner.kind}`, format: inner.format };
  }
  return { kind: 'Text' };
}

/** The beginning of a body on one line. */
export function preview(body) {
  const text = looksEncoded(body) ? new TextDecoder().decode(fromBase64(body)) : body;
  return (UNPRINTABLE.test(text.slice(0, -3)) ? body : text).trim();
}

/** Many words are valid Base64 by chance. */
const looksEncoded = (body) => BASE64.test(body) && /[^a-z]/.test(body) && (body.length > 4 || body.endsWith('='));

/** The text that a body contains in Base64, or undefined. */
export function decoded(body) {
  return BASE64.test(body) ? decode(fromBase64(body)) : undefined;
}

export function encoded(text) {
  const bytes = new TextEncoder().encode(text);
  let characters = '';
  for (let start = 0; start < bytes.length; start += 8192) {
    // a call has room for so many arguments
    characters += String.fromCharCode(...bytes.subarray(start, start + 8192));
  }
  return btoa(characters);
}

function structured(text) {
  if (isJson(text)) {
    return { kind: 'JSON', format: (searched) => foldable(text, searched) };
  }
  if (text.trimStart()[0] === '<' && isXml(text)) {
    return { kind: 'XML', format: (searched) => highlighted(xml(text), searched) };
  }
  return undefined;
}

/** Whether every element is closed. A parser would be stricter, but creates elements with styles. */
function isXml(text) {
  const tokens = text.match(XML_TOKENS);
  const open = [];
  for (const token of tokens) {
    if (isStart(token)) {
      open.push(token.match(NAME)[0]);
    } else if (token.startsWith('</') && open.pop() !== token.match(NAME)?.[0]) {
      return false;
    }
  }
  return open.length === 0 && tokens.join('').length === text.length && tokens.at(-1).trimEnd().endsWith('>');
}

/** Indents XML. Elements that contain only text stay on one line. */
function xml(text) {
  const tokens = text.match(XML_TOKENS).filter((token) => token.trim());
  let depth = 0;
  let result = '';
  tokens.forEach((token, i) => {
    const isEnd = token.startsWith('</');
    depth -= isEnd ? 1 : 0;
    const isText = token[0] !== '<';
    const followsText = i > 0 && (tokens[i - 1][0] !== '<' || isText || (isEnd && isStart(tokens[i - 1])));
    result += `${i === 0 || followsText ? '' : `\n${'  '.repeat(depth)}`}${isText ? token.trim() : token}`;
    depth += isStart(token) ? 1 : 0;
  });
  return result;
}

function isStart(token) {
  return /^<[^/!?]/.test(token) && !token.endsWith('/>');
}

export function fromBase64(text) {
  return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
}

/** Decodes bytes as text. Returns undefined if they are not printable. */
function decode(bytes) {
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
    return UNPRINTABLE.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}

/** Sixteen bytes in each line, in hexadecimal and as text. */
export function dump(bytes) {
  const lines = [];
  for (let start = 0; start < Math.min(bytes.length, MAX_DUMPED); start += 16) {
    const line = [...bytes.subarray(start, start + 16)];
    const digits = line.map((byte) => byte.toString(16).padStart(2, '0')).join(' ');
    const text = line.map((byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '·')).join('');
    lines.push(`${start.toString(16).padStart(6, '0')}  ${digits.padEnd(47)}  ${text}`);
  }
  return lines.join('\n') + (bytes.length > MAX_DUMPED ? `\n… ${bytes.length - MAX_DUMPED} more bytes` : '');
}
