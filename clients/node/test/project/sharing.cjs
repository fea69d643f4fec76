// What sharing.test.js runs under each runner. `load` imports a file of the directory, as the test would.
const assert = require('node:assert/strict');
const { SQS } = require('@aws-sdk/client-sqs');
const probe = require('probe');

const advice = (name) =>
  new RegExp(`First has its own copy of \\w+/${name}\\.\\w+\\. If .* list it in .*sharedModules`);

module.exports = (test, polyqueue, directory, load) => {
  const trigger = (file, name = 'First') => polyqueue.trigger(name, `${directory}/${file}.handler`);
  async function invoke(queue, outcome = 'deleted') {
    await new SQS(polyqueue.aws).sendMessage({ QueueUrl: polyqueue.queueUrl(queue), MessageBody: 'a' });
    await polyqueue.expect(queue, outcome);
    return probe.seen.pop();
  }

  for (const run of [1, 2]) {
    test(`${directory}: listed modules are shared, whoever imports them first (${run})`, async () => {
      const { value: pay } = await load('pay');
      await trigger('app');
      await trigger('app', 'Second');
      const { value: models } = await load('db/models');

      for (const queue of ['A', 'B']) {
        const seen = await invoke(queue);
        assert.equal(seen.pay, pay);
        assert.equal(seen.models, models);
        assert.equal(seen.url, polyqueue.queueUrl(`Out${queue}`));
      }
    });

    test(`${directory}: a handler's own file can be listed (${run})`, async () => {
      await trigger('db/jobs');
    });

    test(`${directory}: a first load that fails gets no advice (${run})`, async () => {
      await assert.rejects(trigger('broken'), { message: 'No variable' });
    });
  }

  test(`${directory}: a second copy that fails gets advice`, async () => {
    await load('counter');
    await assert.rejects(trigger('counter'), { name: 'RangeError', message: advice('counter') });
    await trigger('measured', 'Second');
    await assert.rejects(trigger('measured'), { message: /^Already defined/, stack: advice('gauge') });

    await trigger('late');
    await invoke('A', 'invokeFailed');
    assert.match((await polyqueue.warnings()).join(), advice('counter'));
  });

  test(`${directory}: an ordinary failure gets no advice`, async () => {
    await load('failing');
    await trigger('failing');
    await invoke('A', 'invokeFailed');
    assert.equal((await polyqueue.warnings()).join(), '');
  });
};
