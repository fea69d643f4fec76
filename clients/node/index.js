'use strict';
// index.d.ts documents what is exported.

const { CheckFailed, Polyqueue, testEndOf, triggersOf, unfinishedCalls } = require('./lib/client');
const { isolate, pointAt, restoreKeys } = require('./lib/environment');
const { shared, mainProcess } = require('./lib/main-context');
const { afterJestFile, detectRunner } = require('./lib/runners');

const UNIT_MILLIS = { ms: 1, s: 1000, m: 60_000 };

/** Lets a check finish and explain itself. An exact one waits twice: for its count, and for unfinished work. */
function testTimeout() {
  const parts = (process.env.POLYQUEUE_TIMEOUT ?? '').toLowerCase().matchAll(/(\d*\.?\d+)(ms|s|m)?/g);
  return [...parts].reduce((sum, [, amount, unit = 's']) => sum + 2 * amount * UNIT_MILLIS[unit], UNIT_MILLIS.m);
}

// Jest runs no hooks for a file that fails to load or has only skipped tests, so the previous file may still be open
if (shared.fileEnv !== process.env) shared.endFile?.();
// Static imports run before usePolyqueue can, and an application may start to poll when it is imported
const releaseProcess = shared.endFile ? () => {} : isolate();
if (!shared.endFile) afterJestFile(releaseProcess); // for a file that does not call usePolyqueue

function createAccount(options) {
  return new Polyqueue(options);
}

function usePolyqueue(options) {
  if (options?.account === 'per-test') {
    throw new TypeError(
      "With usePolyqueue, all tests in a file share one account. For 'per-test', call createAccount in each test",
    );
  }
  const runner = detectRunner();
  shared.endFile?.();
  const polyqueue = new Polyqueue(options);
  releaseProcess();
  const restoreEnvironment = pointAt(polyqueue);

  function endFile() {
    if (shared.endFile !== endFile) return;
    shared.endFile = undefined;
    mainProcess.off('exit', endAtExit);
    try {
      polyqueue.close();
    } finally {
      restoreEnvironment();
    }
  }
  /** Must not throw, because that would skip the later listeners, such as the one that stops the server. */
  function endAtExit() {
    try {
      endFile();
    } catch (error) {
      mainProcess.stderr.write(`${error}\n`);
      mainProcess.exitCode ||= 1;
    }
  }
  shared.endFile = endFile;
  shared.fileEnv = process.env;
  mainProcess.prependListener('exit', endAtExit); // before the server is stopped

  const triggers = triggersOf.get(polyqueue);
  triggers.setInTest(false);
  const { setTeardown, finish } = testEndOf.get(polyqueue);
  /** Resolves to the reasons why the test must fail. */
  async function cleanUp(name, verify) {
    triggers.setInTest(false);
    const { warnings, errors } = await finish(verify);
    for (const warning of warnings) console.warn(`Polyqueue warning in "${name}": ${warning}`);
    return errors;
  }
  let running = 0; // subtests and concurrent tests overlap, and only the last one to end may reset the account
  runner.install({
    testTimeout: testTimeout(),
    beforeTest() {
      if (running === 0) restoreKeys(polyqueue);
      running++;
      triggers.setInTest(true);
      setTeardown(false);
    },
    beforeSetup: () => setTeardown(false),
    beforeTeardown(ownTests) {
      try {
        if (running === ownTests) setTeardown(true);
      } catch {
        // The user's teardown must still run. The cleanup that follows it reports a lost server
      }
    },
    async afterTest({ name, failures, explain }) {
      running = Math.max(0, running - 1);
      const last = running === 0;
      const errors = [];
      try {
        // A check is unfinished if the test timed out or did not await it. Its explanation is still useful
        const unfinished = last ? await unfinishedCalls(polyqueue) : undefined;
        if (failures.length === 0) {
          if (unfinished) throw unfinished;
        } else if (!failures.some((failure) => failure?.name === CheckFailed.name)) {
          explain(unfinished?.message ?? (await polyqueue.report()));
        }
      } catch (error) {
        errors.push(error);
      }
      const verify = failures.length === 0 && errors.length === 0;
      if (last) errors.push(...(await cleanUp(name, verify).catch((error) => [error])));
      if (errors.length > 1) throw new AggregateError(errors, errors.map(({ message }) => message).join('\n'));
      if (errors.length > 0) throw errors[0];
    },
    afterFile: endFile,
  });
  return polyqueue;
}

module.exports = { usePolyqueue, createAccount, CheckFailed };
