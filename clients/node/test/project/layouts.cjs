// What modules.test.js runs under each runner. Each handler passes its config module to the library named probe.
const assert = require('node:assert/strict');
const { SQS } = require('@aws-sdk/client-sqs');
const { createAccount } = require('polyqueue-test');
const probe = require('probe');

/** A layout has a handler for both functions or one for each, and maybe the test's way to import their config. */
module.exports = (test, afterAll, layouts) => {
  const accounts = [1, 2].map(() => createAccount({ queues: 'functions.yaml', resetTimeout: '0s' }));
  afterAll(() => accounts.forEach((account) => account.close()));
  for (const [name, { first, second = first, importConfig, expected = {} }] of Object.entries(layouts)) {
    // The main layouts run again in a second test, with other queue URLs
    for (const account of importConfig ? accounts : [accounts[0]]) {
      test(`${name}, in account ${account.account}`, async () => {
        const sqs = new SQS(account.aws);
        async function invoke(queue) {
          probe.config = undefined;
          const { MessageId } = await sqs.sendMessage({ QueueUrl: account.queueUrl(queue), MessageBody: 'a' });
          await account.expect(queue, 'deleted', { messageId: MessageId });
          assert.ok(probe.config, 'The handler has another copy of the library');
          return probe.config;
        }
        try {
          const testsConfig = await importConfig?.();
          await Promise.all([account.trigger('First', first), account.trigger('Second', second)]);

          const [a, b] = [await invoke('A'), await invoke('B')];

          assert.deepEqual({ ...a }, { url: account.queueUrl('OutA'), onlyFirst: 'first', ...expected });
          assert.deepEqual({ ...b }, { url: account.queueUrl('OutB'), onlyFirst: undefined, ...expected });
          assert.equal(await invoke('A'), a, 'A function keeps its modules between invocations');
          if (importConfig) {
            assert.deepEqual({ ...testsConfig }, { url: undefined, onlyFirst: undefined });
            await account.trigger('OutA', async () => probe.report(await importConfig()));
            assert.equal(await invoke('OutA'), testsConfig, "A handler passed as a function has the test's modules");
          }
          assert.equal((await account.warnings()).join(), '');
        } finally {
          await account.reset();
        }
      });
    }
  }
};
