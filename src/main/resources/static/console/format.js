/** Formats numbers and times for the browser's locale. */

const integers = new Intl.NumberFormat();
const rates = new Intl.NumberFormat(undefined, { maximumSignificantDigits: 2 });
/** @type {[unit: string, seconds: number][]} */
const units = [
  ['day', 86400],
  ['hour', 3600],
  ['minute', 60],
  ['second', 1],
];
const durations = Object.fromEntries(
  units.map(([unit]) => [
    unit,
    new Intl.NumberFormat(undefined, { style: 'unit', unit, unitDisplay: 'short', maximumFractionDigits: 0 }),
  ]),
);
const sizes = ['byte', 'kilobyte', 'megabyte'].map(
  (unit) =>
    new Intl.NumberFormat(undefined, {
      style: 'unit',
      unit,
      unitDisplay: unit === 'byte' ? 'long' : 'short',
      maximumSignificantDigits: 3,
    }),
);

/** Formats a count, or shows an ellipsis while a large queue is still being counted. */
export const count = (number) => (Number.isFinite(number) ? integers.format(number) : '…');

export const messages = (number) => `${count(number)} ${number === 1 ? 'message' : 'messages'}`;

/** Messages per second. */
export const rate = (number) => (number >= 100 ? integers.format(Math.round(number)) : rates.format(number));

/** Seconds in the largest unit that fits, such as "3 min". */
export function duration(seconds) {
  const rest = Math.max(0, seconds);
  const [unit, length] = units.find(([, each]) => rest >= each) ?? units[3];
  return durations[unit].format(Math.floor(rest / length));
}

/** A duration as it was set, such as "1 day 12 hr", or only its largest units. */
export function period(seconds, mostUnits = units.length) {
  const parts = [];
  let rest = seconds;
  for (const [unit, length] of units) {
    if (rest >= length) {
      parts.push(durations[unit].format(Math.floor(rest / length)));
      rest %= length;
    }
  }
  return parts.slice(0, mostUnits).join(' ') || durations.second.format(0);
}

/**
 * How a clock differs from real time, such as "1 day ahead". Rounded, since an advance takes a moment. Empty if it does
 * not.
 */
export function offset(secondsAhead) {
  const unit = Math.abs(secondsAhead) < 600 ? 1 : 60;
  const seconds = Math.round(Math.abs(secondsAhead) / unit) * unit;
  return seconds === 0 ? '' : `${period(seconds)} ${secondsAhead > 0 ? 'ahead' : 'behind'}`;
}

export function size(bytes) {
  const power = bytes < 1024 ? 0 : bytes < 1024 ** 2 ? 1 : 2;
  return sizes[power].format(bytes / 1024 ** power);
}

/** A clock that may differ from the browser's: that of an account, which tests can move. */
export class Clock {
  #offset = 0;

  set(now) {
    this.#offset = Date.parse(now) - Date.now();
  }

  now() {
    return Date.now() + this.#offset;
  }

  /** How long ago a time was. */
  since(date) {
    return duration((this.now() - Date.parse(date)) / 1000);
  }

  /** How long it is until then, such as "11 hr 56 min left". */
  left(date) {
    return `${period(Math.floor(Math.max(0, (Date.parse(date) - this.now()) / 1000)), 2)} left`;
  }

  until(date) {
    return duration((Date.parse(date) - this.now()) / 1000);
  }
}

/** Turns counters that only grow into rates per second, for the last two minutes. */
export class Rates {
  /** @type {{ now: number, counters: Record<string, number> }[]} */
  #samples = [];

  /** @param counters numbers by key */
  add(counters) {
    const now = performance.now();
    this.#samples = [...this.#samples.filter((sample) => now - sample.now < 120_000), { now, counters }];
  }

  /** The mean rate of the last ten seconds. */
  of(key) {
    const last = this.#samples[this.#samples.length - 1];
    const first = this.#samples.find(
      (sample) => key in sample.counters && key in last.counters && last.now - sample.now < 11_000,
    );
    return first ? between(first, last, key) : 0;
  }

  /** The rate between each two samples. */
  series(key) {
    return this.#samples.slice(1).map((sample, i) => between(this.#samples[i], sample, key));
  }
}

function between(first, last, key) {
  const seconds = (last.now - first.now) / 1000;
  // Counters start over when the server restarts
  return seconds < 0.5 ? 0 : Math.max(0, last.counters[key] - first.counters[key]) / seconds;
}
