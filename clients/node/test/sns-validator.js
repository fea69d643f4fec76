// The recipe in the guide to SNS. It needs a server of its own, so RunSettingsIT and RsaIT run it.
const assert = require('node:assert');
const { once } = require('node:events');
const http = require('node:http');
const https = require('node:https');
const { json } = require('node:stream/consumers');
const { mock, test } = require('node:test');
const { promisify } = require('node:util');
const { SNS } = require('@aws-sdk/client-sns');
const MessageValidator = require('sns-validator');
const { usePolyqueue } = require('polyqueue-test');

process.env.POLYQUEUE_SNS_CERTIFICATE_BASE_URL = 'https://sns.us-east-1.amazonaws.com';
const polyqueue = usePolyqueue();

// The validator fetches the certificate with https.get
mock.method(https, 'get', (url, callback) => http.get(polyqueue.endpoint + new URL(url).pathname, callback));

test('sns-validator accepts real messages and refuses a forged one', { timeout: 120_000 }, async (t) => {
  const validator = new MessageValidator();
  const validate = promisify(validator.validate.bind(validator));
  const endpoint = http.createServer(async (request, response) => {
    endpoint.emit('posted', await json(request));
    response.setHeader('Connection', 'close').end();
  });
  await once(endpoint.listen(0, '127.0.0.1'), 'listening');
  t.after(() => endpoint.close());
  const postedAfter = async (call) => (await Promise.all([once(endpoint, 'posted'), call]))[0][0];
  const sns = new SNS();
  const { TopicArn } = await sns.createTopic({ Name: 'news' });

  const Endpoint = `http://127.0.0.1:${endpoint.address().port}/`;
  const { Token } = await validate(await postedAfter(sns.subscribe({ TopicArn, Protocol: 'http', Endpoint })));
  await sns.confirmSubscription({ TopicArn, Token });
  const notification = await validate(await postedAfter(sns.publish({ TopicArn, Message: 'Grüße' })));

  assert.equal(notification.Message, 'Grüße');
  await assert.rejects(validate({ ...notification, Message: 'forged' }), /signature is invalid/);
});
