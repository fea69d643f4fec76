import { showDialog } from './dialog.js';
import { tags } from './elements.js';

const { button, dd, dl, dt, form, h2, kbd, p } = tags;

/** @type {[keys: string[], meaning: string][]} */
const SHORTCUTS = [
  [['/'], 'Search'],
  [['↑', '↓'], 'Previous or next row'],
  [['Enter'], 'Open the row (then press Tab to reach its actions)'],
  [['x'], 'Select the message'],
  [['Esc'], 'Close the message and return to its row'],
  [['Ctrl', 'Enter'], 'Send the message you are writing'],
  [['?'], 'Show these shortcuts'],
];

/** @returns {HTMLAnchorElement[]} */
const all = (selector) => [...document.querySelectorAll(selector)];
const first = (selector) => all(selector).at(0);

/** Handles the keys in {@link SHORTCUTS}. */
export function moveByKeys(event) {
  const { target, key } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || first('dialog[open]')) {
    return;
  }
  const isTyping = target.matches('input:not([type=checkbox]), select, textarea');
  const isInPanel = target.closest('.message');
  if (key === 'Escape') {
    isTyping && isInPanel ? focusPanel() : isTyping ? target.blur() : first('[data-close]')?.click();
  } else if (key === 'ArrowDown' || key === 'ArrowUp') {
    target.matches('select, textarea, pre, pre *, input:not([type=search], [type=checkbox])') ||
      move(key === 'ArrowDown' ? 1 : -1, event);
  } else if (isTyping) {
    return;
  } else if (key === '/') {
    event.preventDefault();
    /** @type {HTMLInputElement | null} */ (document.querySelector('main input[type=search]'))?.select();
  } else if (key === '?') {
    showShortcuts();
  } else if (key === 'x') {
    (target.closest('tr') ?? first('tr.open'))?.querySelector('.choice input')?.click();
  }
}

/** Focuses the side panel, so that Tab leads to its actions. */
export function focusPanel() {
  first('.message')?.focus({ preventScroll: true });
}

/** Goes to another row, and shows its message if one is shown already. */
function move(step, event) {
  const rows = all('a.row');
  const shown = first('a.row[aria-current]');
  const now = rows.indexOf(event.target.closest('tr')?.querySelector('a.row') ?? shown);
  const next = rows[now < 0 ? (step > 0 ? 0 : -1) : now + step];
  if (next) {
    event.preventDefault();
    next.focus();
    next.scrollIntoView({ block: 'nearest' });
    if (shown) {
      location.replace(next.href);
    }
  }
}

export function showShortcuts() {
  showDialog('shortcuts', (close) =>
    form(
      { method: 'dialog' },
      h2({ id: 'shortcuts' }, 'Keyboard shortcuts'),
      dl(
        { class: 'shortcuts' },
        SHORTCUTS.map(([keys, meaning]) => [dt(keys.map((key) => kbd(key))), dd(meaning)]),
      ),
      p({ class: 'actions' }, button({ type: 'button', onClick: close }, 'Close')),
    ),
  );
}
