// Accounts that a SAM template declares.
const assert = require('node:assert/strict');
const { mkdtempSync, rmSync, writeFileSync } = require('node:fs');
const { tmpdir } = require('node:os');
const path = require('node:path');
const { test } = require('node:test');
const { pathToFileURL } = require('node:url');
const { SNS } = require('@aws-sdk/client-sns');
const { SQS } = require('@aws-sdk/client-sqs');
const { createAccount } = require('..');

process.env.POLYQUEUE_TIMEOUT = '60s';
const TEMPLATE = path.join(__dirname, 'project/template.yaml');

function load(t, queues, parameters) {
  const account = createAccount({ queues, parameters });
  t.after(() => account.close());
  return account;
}

test('a template takes parameters, and is reported once', (t) => {
  const notes = t.mock.method(process.stderr, 'write', () => true).mock;
  const warnings = t.mock.method(console, 'warn', () => {}).mock;

  assert.throws(() => load(t, TEMPLATE), /template\.yaml:\d+:.*Stage/);
  assert.match(load(t, TEMPLATE, { Stage: 'a' }).topicArn('News'), /:news-a$/);
  assert.equal({ ...load(t, pathToFileURL(TEMPLATE), { Stage: 'b', table: 't' }).environment('Billing') }.TABLE, 't');

  assert.deepEqual([notes.callCount(), warnings.callCount()], [1, 1]);
  assert.match(notes.calls[0].arguments[0], /^Polyqueue: Loaded 3 queues/);
  assert.match(warnings.calls[0].arguments[0], /^Polyqueue warning: .*Nightly/);
});

test('a file loads in any Unicode encoding, and is refused by name in another', (t) => {
  const directory = mkdtempSync(path.join(tmpdir(), 'polyqueue-'));
  t.after(() => rmSync(directory, { recursive: true }));
  function loadIn(encoding, mark = '') {
    const file = path.join(directory, 'queues.yaml');
    writeFileSync(file, `${mark}oci: {compartmentId: c, queues: [{displayName: Größe}]}`, encoding);
    return load(t, file);
  }

  for (const account of [loadIn('utf8'), loadIn('utf8', '\ufeff'), loadIn('utf16le', '\ufeff')]) {
    assert.match(account.queueId('Größe'), /^ocid1\.queue/);
  }
  assert.throws(() => loadIn('latin1'), /queues\.yaml.*UTF-8/);
});

test("a handler runs as the template's function", async (t) => {
  const account = load(t, TEMPLATE, { Stage: 'test' });
  const environment = account.environment('Billing');
  assert.equal(environment.QUEUE_URL, account.queueUrl('Orders'));
  assert.match(account.queueUrl('Jobs'), /\/Jobs$/);
  assert.ok(Object.isFrozen(environment));
  assert.deepEqual({ ...environment }, { QUEUE_URL: environment.QUEUE_URL });
  assert.throws(() => environment.TABLE, /Cannot read TABLE: .*template\.yaml:20:/);

  const bodies = [];
  await account.trigger('Billing', ({ Records: [record] }) => bodies.push(record.body ?? record.Sns.Message));
  await new SQS(account.aws).sendMessage({ QueueUrl: environment.QUEUE_URL, MessageBody: '42' });
  await account.expect('Orders', 'deleted');
  await new SNS(account.aws).publish({ TopicArn: account.topicArn('News'), Message: 'ü' });
  await account.expect({ topic: 'News' }, 'pushed');

  assert.deepEqual(bodies, ['42', 'ü']);
});

test('an application can be a cdk.out directory, or a list of files', (t) => {
  const cdk = path.join(__dirname, '../../../src/test/resources/templates/cdk-app');
  const stacks = ['Billing', 'Messaging'].map((stack) => pathToFileURL(path.join(cdk, `${stack}.template.json`)));
  const deployment = { 'AWS::AccountId': '111122223333', 'AWS::Region': 'eu-west-1' };

  for (const account of [load(t, cdk), load(t, stacks, deployment)]) {
    assert.equal(account.environment('Biller').ORDERS_URL, account.queueUrl('Orders'));
    assert.equal(account.environment('Biller').TOPIC_ARN, account.topicArn('events'));
    assert.notEqual(account.queueUrl('Billing.Dead'), account.queueUrl('Messaging.Dead'));
    assert.throws(() => account.queueUrl('Dead'), /more than one/);
  }
});
