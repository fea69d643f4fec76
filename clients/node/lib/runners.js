'use strict';
// One adapter per test runner. Each installs these hooks:
//   beforeTest()
//   afterTest({ name, failures, explain }), after the file's own afterEach hooks, which may hold checks
//   afterFile(), after the file's own afterAll hooks, which may stop the application
// and raises its default timeout to testTimeout.

/** Generous, because every call in a hook has its own deadline with a better error message. */
const HOOK_TIMEOUT_MILLIS = 30 * 60_000;

/** An error without a stack trace, which would only point into this package. */
function note(text) {
  return Object.assign(new Error(text), { name: 'Polyqueue', stack: text });
}

/** Jest runs hooks in the order of their definition. This keeps the new ones after those that the file adds later. */
function defineLastHooks({ currentDescribeBlock: { hooks } }, define) {
  delete hooks.push;
  const earlier = hooks.length;
  define();
  const count = hooks.length - earlier;
  hooks.push = (...added) => hooks.splice(-count, 0, ...added);
}

function forJest(state) {
  return {
    install({ testTimeout, beforeTest, afterTest, afterFile }) {
      const { jest, beforeEach, afterEach, afterAll } = require('@jest/globals'); // Jest provides it to every module
      jest.setTimeout(Math.max(testTimeout, state.testTimeout, globalThis[Symbol.for('TEST_TIMEOUT_SYMBOL')] ?? 0));
      beforeEach(beforeTest);
      defineLastHooks(state, () => {
        afterEach(() => {
          const { name, errors } = state.currentlyRunningTest;
          const failures = errors.map((error) => (Array.isArray(error) ? error[0] : error));
          return afterTest({ name, failures, explain: (text) => errors.push(note(text)) });
        }, HOOK_TIMEOUT_MILLIS);
        afterAll(afterFile, HOOK_TIMEOUT_MILLIS);
      });
    },
  };
}

function forVitest({ vi, beforeEach, afterAll }) {
  return {
    install({ testTimeout, beforeTest, afterTest, afterFile }) {
      const configured = globalThis.__vitest_worker__.config.testTimeout; // 0 for none
      if (configured) vi.setConfig({ testTimeout: Math.max(testTimeout, configured) });
      beforeEach(({ task, onTestFinished }) => {
        beforeTest();
        onTestFinished(() => {
          const { errors = [] } = task.result;
          const explain = (text) => errors.push({ name: 'Polyqueue', message: text, stack: '' });
          return afterTest({ name: task.name, failures: errors, explain });
        }, HOOK_TIMEOUT_MILLIS);
      });
      afterAll(afterFile, HOOK_TIMEOUT_MILLIS); // Vitest runs these in reverse order
    },
  };
}

/** node:test has no timeout by default. It runs each file in its own process, whose exit does the cleanup. */
function forNodeTest() {
  return {
    install({ beforeTest, afterTest }) {
      require('node:test').beforeEach((test) => {
        beforeTest();
        test.after(() => {
          const failures = test.error ? [test.error.cause ?? test.error] : [];
          const explain = (text) => text.split('\n').forEach((line) => test.diagnostic(line));
          return afterTest({ name: test.name, failures, explain }).catch((error) => {
            if (failures.length > 0) explain(error.message); // node:test shows only a test's first error
            throw error;
          });
        });
      });
    },
  };
}

/** Only Jest's state tells a hook whether the test has failed. It is undefined under other runners. */
function jestState() {
  const symbol = Object.getOwnPropertySymbols(globalThis).find(
    ({ description }) => description === 'JEST_STATE_SYMBOL',
  );
  return symbol && globalThis[symbol];
}

/** If Jest is loading a test file, registers a hook that runs after the file's own afterAll hooks. */
function afterJestFile(hook) {
  if (jestState()?.hasStarted === false) defineLastHooks(jestState(), () => require('@jest/globals').afterAll(hook));
}

function detectRunner() {
  // Vitest cannot be loaded with require. This is its API, which it also offers as import.meta.vitest
  if (globalThis.__vitest_index__) return forVitest(globalThis.__vitest_index__);
  if (jestState()) return forJest(jestState());
  if (typeof globalThis.afterEach === 'function') {
    throw new Error('usePolyqueue supports Jest, Vitest and node:test. With other runners, use createAccount');
  }
  return forNodeTest();
}

module.exports = { afterJestFile, detectRunner, jestState };
