'use strict';
// Gives each handler its function's variables and modules. A process has only one set of each, so functions take turns.

const { clearTimeout, setTimeout } = require('node:timers'); // fake timers replace only the global ones
const { isDeepStrictEqual } = require('node:util');
const { assign } = require('./environment');

const TURN_SECONDS = 30;

/** First come, first served. Neighbors in the line that have the same variables and modules run together. */
class Turns {
  #seconds;
  #line = [];
  #applied = {};
  #earlier = {};
  #modules;

  constructor(seconds = TURN_SECONDS) {
    this.#seconds = seconds;
  }

  /** Waits until the process has these variables and modules (by default the test's), and keeps them for the work. */
  async take({ owner, name, variables, modules }, work) {
    const turn = { owner, name, variables, modules };
    let timer;
    try {
      await new Promise((start, refuse) => {
        const giveUp = () =>
          refuse(
            new Error(
              `The function ${name} waited ${this.#seconds} s for ${this.#line[0]?.name} to return.` +
                ' Functions with different variables or modules take turns, so one cannot wait for another',
            ),
          );
        timer = setTimeout(giveUp, this.#seconds * 1000).unref();
        this.#update([...this.#line, Object.assign(turn, { start, refuse })]);
      }).finally(() => clearTimeout(timer));
      return await work();
    } finally {
      this.#update(this.#line.filter((each) => each !== turn));
    }
  }

  /** Ends an owner's turns, so that a handler that hangs does not affect the next test. */
  end(owner) {
    for (const { name, refuse } of this.#line.filter((each) => each.owner === owner))
      refuse(new Error(`The test ended before the function ${name} had its turn`));
    this.#update(this.#line.filter((each) => each.owner !== owner));
  }

  #update(line) {
    this.#line = line;
    const wanted = line[0]?.variables ?? {};
    if (!isDeepStrictEqual(wanted, this.#applied)) {
      assign(process.env, this.#earlier);
      this.#earlier = assign(process.env, wanted);
      this.#applied = wanted;
    }
    if (line[0]?.modules !== this.#modules) {
      this.#modules?.leave();
      this.#modules = line[0]?.modules;
      this.#modules?.enter();
    }
    for (const { variables, modules, start } of line) {
      if (modules !== this.#modules || !isDeepStrictEqual(variables, wanted)) break;
      start();
    }
  }
}

module.exports = { Turns, turns: new Turns() };
