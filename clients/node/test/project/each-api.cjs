// What teardown.test.js runs with each provider's SDK.
const assert = require('node:assert');
const { afterEach, describe, test } = require('node:test');
const { createAccount, usePolyqueue } = require('polyqueue-test');

const polyqueue = usePolyqueue({ queues: 'queues.yaml' });
const MNSClient = require('@alicloud/mns');
const { SQS } = require('@aws-sdk/client-sqs');
const { ConfigFileAuthenticationDetailsProvider } = require('oci-common');
const { QueueClient } = require('oci-queue');

/** Each queue behind its SDK. A poll deletes what it receives, and resolves to whether there was anything. */
const QUEUES = {
  orders(account) {
    const sqs = new SQS(account.aws);
    const QueueUrl = account.queueUrl('orders');
    return {
      send: (DelaySeconds) => sqs.sendMessage({ QueueUrl, MessageBody: '42', DelaySeconds }),
      async poll(WaitTimeSeconds) {
        const { Messages = [] } = await sqs.receiveMessage({ QueueUrl, WaitTimeSeconds });
        for (const { ReceiptHandle } of Messages) await sqs.deleteMessage({ QueueUrl, ReceiptHandle });
        return Messages.length > 0;
      },
    };
  },
  billing(account) {
    const oci = new QueueClient({
      authenticationDetailsProvider: new ConfigFileAuthenticationDetailsProvider(account.ociConfigFile),
    });
    oci.endpoint = account.endpoint;
    const queueId = account.queueId('billing');
    return {
      async send(delay) {
        await oci.putMessages({ queueId, putMessagesDetails: { messages: [{ content: '42' }] } });
        if (delay) await oci.getMessages({ queueId, visibilityInSeconds: delay }); // OCI Queue has no delays
      },
      async poll(timeoutInSeconds) {
        const { messages } = (await oci.getMessages({ queueId, timeoutInSeconds })).getMessages;
        for (const { receipt } of messages) await oci.deleteMessage({ queueId, messageReceipt: receipt });
        return messages.length > 0;
      },
    };
  },
  mails({ account, endpoint, accessKeyId, secretAccessKey }) {
    const mns = new MNSClient(account, { endpoint, accessKeyId, accessKeySecret: secretAccessKey });
    return {
      send: (DelaySeconds) => mns.sendMessage('mails', { MessageBody: btoa('42'), DelaySeconds }),
      async poll(seconds) {
        try {
          await mns.deleteMessage('mails', (await mns.receiveMessage('mails', seconds)).body.ReceiptHandle);
          return true;
        } catch (error) {
          if (error.name !== 'MNSMessageNotExistError') throw error;
          return false;
        }
      },
    };
  },
};

async function assertTakes(min, max, action) {
  const start = performance.now();
  await action();
  const millis = performance.now() - start;
  assert.ok(millis > min && millis < max, `it took ${millis} ms`);
}

for (const [name, open] of Object.entries(QUEUES)) {
  describe(name, () => {
    const queue = open(polyqueue);
    let running = true;
    let stopped;

    test('has a consumer', async () => {
      await assertTakes(990, Infinity, () => queue.poll(1));
      stopped = (async () => {
        while (running) await queue.poll(20);
      })();
      await queue.send(0);
      await polyqueue.expect(name, 'deleted', { exactly: 1, wait: '60s' });
    });

    afterEach(async () => {
      running = false;
      const events = await polyqueue.events(name);
      await assertTakes(0, 4900, () => stopped);

      const requests = await polyqueue.requests();
      await assertTakes(190, 4900, () => queue.poll(20)); // a consumer that polls again does not spin
      assert.deepEqual([await polyqueue.events(name), await polyqueue.requests()], [events, requests]);

      await queue.send(1);
      assert.ok(await queue.poll(20), 'a message was on its way');

      const other = createAccount({ queues: 'queues.yaml' });
      await assertTakes(990, Infinity, () => open(other).poll(1));
      other.close();
    });
  });
}
