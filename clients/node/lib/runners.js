'use strict';
// One adapter per test runner. Each installs these hooks:
//   beforeSetup(), before the file's own beforeAll hooks
//   beforeTest()
//   beforeTeardown(ownTests), before the file's own teardown code, if there is any. ownTests is 1 if a test's afterTest
//     is still to come, and otherwise 0
//   afterTest({ name, failures, explain }), after the file's own afterEach hooks, which may hold checks
//   afterFile(), after the file's own afterAll hooks, which may stop the application
// and raises its default timeout to testTimeout.

const { executionAsyncResource } = require('node:async_hooks');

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

/** The hook functions that announce nothing, or already do so. */
const ownHooks = new WeakSet();

function own(fn) {
  ownHooks.add(fn);
  return fn;
}

/** Makes the user's hooks call announce first. A proxy keeps a function's length, which asks for a done callback. */
function announceHooks(hooks, announce) {
  if (!announce) return;
  const apply = (...call) => {
    announce();
    return Reflect.apply(...call);
  };
  for (const hook of hooks.filter(({ fn }) => !ownHooks.has(fn))) hook.fn = own(new Proxy(hook.fn, { apply }));
}

function announceJestHooks({ hooks, children }, announcers) {
  for (const hook of hooks) announceHooks([hook], announcers[hook.type]);
  const withoutBeforeEach = children.filter(({ concurrent }) => concurrent);
  announceHooks(withoutBeforeEach, announcers.beforeAll);
  for (const child of children.filter(({ type }) => type === 'describeBlock')) announceJestHooks(child, announcers);
}

function forJest(state) {
  return {
    install({ testTimeout, beforeSetup, beforeTest, beforeTeardown, afterTest, afterFile }) {
      const { jest, beforeAll, beforeEach, afterEach, afterAll } = require('@jest/globals'); // Jest provides it to every module
      jest.setTimeout(Math.max(testTimeout, state.testTimeout, globalThis[Symbol.for('TEST_TIMEOUT_SYMBOL')] ?? 0));
      function endTest() {
        const { name, errors } = state.currentlyRunningTest;
        const failures = errors.map((error) => (Array.isArray(error) ? error[0] : error));
        return afterTest({ name, failures, explain: (text) => errors.push(note(text)) });
      }
      const announcers = {
        beforeAll: beforeSetup,
        afterEach: () => beforeTeardown(1),
        afterAll: () => beforeTeardown(0),
      };
      beforeAll(() => announceJestHooks(state.rootDescribeBlock, announcers));
      beforeEach(beforeTest);
      defineLastHooks(state, () => {
        afterEach(own(endTest), HOOK_TIMEOUT_MILLIS);
        afterAll(own(afterFile), HOOK_TIMEOUT_MILLIS);
      });
    },
  };
}

/** What a Vitest context has without fixtures. */
const VITEST_CONTEXT = [
  'task',
  'signal',
  'skip',
  'annotate',
  'bench',
  'onTestFailed',
  'onTestFinished',
  'expect',
  '_local',
];

/** Whether anything but our own two hooks can run after a test. A beforeEach hook may return a cleanup function. */
function hasVitestTeardown(context, hooksOf) {
  let hooks = 0;
  for (let suite = context.task; suite !== context.task.file;) {
    suite = suite.suite ?? suite.file;
    const { beforeEach, afterEach, aroundEach } = hooksOf(suite);
    hooks += beforeEach.length + afterEach.filter((hook) => !ownHooks.has(hook)).length + aroundEach.length;
  }
  return (
    hooks + context.task.onFinished.length > 2 || Object.keys(context).some((key) => !VITEST_CONTEXT.includes(key))
  );
}

/** Adds hooks that run first to a suite and those within it. Vitest reads each list only when it is due. */
function announceVitestHooks(suite, hooksOf, announcers) {
  const hooks = hooksOf(suite);
  const add = globalThis.__vitest_worker__.config.sequence.hooks === 'stack' ? 'push' : 'unshift';
  // A beforeAll hook may return a cleanup function, and a file may have fixtures
  if (suite === suite.file || hooks.beforeAll.length + hooks.afterAll.length + hooks.aroundAll.length > 0) {
    hooks.beforeAll.unshift(announcers.beforeSetup);
    hooks.afterAll[add](() => announcers.beforeTeardown(0));
  }
  hooks.afterEach[add](
    own((context) => {
      if (hasVitestTeardown(context, hooksOf)) announcers.beforeTeardown(1);
    }),
  );
  for (const child of suite.tasks.filter(({ type }) => type === 'suite'))
    announceVitestHooks(child, hooksOf, announcers);
}

function forVitest({ vi, beforeEach, afterAll, TestRunner }) {
  return {
    install({ testTimeout, beforeSetup, beforeTest, beforeTeardown, afterTest, afterFile }) {
      const configured = globalThis.__vitest_worker__.config.testTimeout; // 0 for none
      if (configured) vi.setConfig({ testTimeout: Math.max(testTimeout, configured) });
      let hooksOf = TestRunner?.getSuiteHooks; // since Vitest 4.1
      beforeEach(({ task, onTestFinished }) => {
        if (hooksOf) announceVitestHooks(task.file, hooksOf, { beforeSetup, beforeTeardown });
        hooksOf = undefined;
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

/**
 * Makes node:test announce the file's hooks. It has no public way to precede those of a nested suite, so this wraps the
 * method that runs them. Must be called from a hook.
 */
function announceNodeHooks(announcers) {
  const root = executionAsyncResource().parentTest?.root;
  if (!root?.runHook) return; // with another Node, tests are only slower
  const tests = Object.getPrototypeOf(root);
  const { runHook } = tests;
  tests.runHook = function (type, ...args) {
    announceHooks(this.hooks[type], announcers[type]);
    return runHook.call(this, type, ...args);
  };
}

/** node:test has no timeout by default. It runs each file in its own process, whose exit does the cleanup. */
function forNodeTest() {
  return {
    install({ beforeSetup, beforeTest, beforeTeardown, afterTest }) {
      // A test's own after hooks follow ours
      const announcers = { before: beforeSetup, afterEach: () => beforeTeardown(1), after: () => beforeTeardown(0) };
      let isAnnouncing = false;
      require('node:test').beforeEach((test) => {
        if (!isAnnouncing) announceNodeHooks(announcers);
        isAnnouncing = true;
        beforeTest();
        test.after(
          own(() => {
            const failures = test.error ? [test.error.cause ?? test.error] : [];
            const explain = (text) => text.split('\n').forEach((line) => test.diagnostic(line));
            return afterTest({ name: test.name, failures, explain }).catch((error) => {
              if (failures.length > 0) explain(error.message); // node:test shows only a test's first error
              throw error;
            });
          }),
        );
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
