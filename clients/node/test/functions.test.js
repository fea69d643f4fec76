// The variables and the timeout that a template gives a handler, and the warnings about handlers.
const assert = require('node:assert/strict');
const path = require('node:path');
const { test } = require('node:test');
const { setTimeout } = require('node:timers/promises');
const { SQS } = require('@aws-sdk/client-sqs');
const { createAccount } = require('..');
const { createProject } = require('./support');

process.env.POLYQUEUE_TIMEOUT = '60s';

function setUp(t) {
  const account = createAccount({ queues: path.join(__dirname, 'project/functions.yaml'), resetTimeout: '0s' });
  t.after(() => account.close());
  const sqs = new SQS(account.aws);
  return { account, send: (name) => sqs.sendMessage({ QueueUrl: account.queueUrl(name), MessageBody: 'a' }) };
}

function latch() {
  const { promise, resolve } = Promise.withResolvers();
  return { opened: promise, open: resolve };
}

test('neither the shell nor the template supplies what it must not', async (t) => {
  const written = t.mock.method(process.stderr, 'write', () => true).mock;
  const { account, send } = setUp(t);
  process.env.TOKEN = 'real';
  t.after(() => delete process.env.TOKEN);
  const earlier = { ...process.env };
  let seen;
  account.environment('Second');
  account.environment('First');
  await account.trigger('First', () => void (seen = { ...process.env }));
  await send('A');
  await account.expect('A', 'deleted');

  assert.deepEqual(
    [seen.QUEUE_URL, seen.TOKEN, seen.AWS_PROFILE, seen.AWS_ENDPOINT_URL_SQS],
    [account.queueUrl('OutA'), undefined, undefined, earlier.AWS_ENDPOINT_URL_SQS],
  );
  assert.deepEqual({ ...process.env }, earlier);
  const notes = written.calls.map((call) => call.arguments[0]).filter((line) => line.includes('does not get'));
  assert.equal(notes.length, 1);
  assert.match(notes[0], /First.*TOKEN.*key secretsmanager:x/);
});

test('a module that cannot be loaded fails at once, and leaves no trigger', async (t) => {
  const { account, send } = setUp(t);

  await assert.rejects(account.trigger('Second', 'missing.handler'), /Cannot find the module/);
  await assert.rejects(account.trigger('Second', path.join(__dirname, 'support.handler')), /no function named handler/);
  await assert.rejects(account.trigger('Second', { load: () => ({}) }), /loader must return the handler/);
  await assert.rejects(account.trigger('Second', { load: () => assert.fail('telltale') }), /telltale/);
  await account.trigger('First', { load: () => latch });
  await assert.rejects(account.trigger('Second', { load: () => latch }), /already loaded/);

  await account.trigger('Second', () => {});
  await send('B');
  await account.expect('B', 'deleted');
});

test('functions take turns, and neither loading nor waiting counts toward the timeout', async (t) => {
  const { account, send } = setUp(t);
  const { directory } = createProject(t, {
    'slow.mjs': `await new Promise((resolve) => setTimeout(resolve, 1200));
      export const handler = () => { if (process.env.ONLY_FIRST) throw new Error('Not my variable'); };`,
  });
  const [started, mayEnd] = [latch(), latch()];
  await send('C');
  await account.trigger('Slow', path.join(directory, 'slow.handler'));
  await account.expect('C', 'deleted');
  await account.trigger('First', () => started.open() ?? mayEnd.opened);
  await send('A');
  await started.opened;

  await send('C');
  await account.expect('C', 'received', { atLeast: 2 });
  await assert.rejects(account.expect('C', 'deleted', { atLeast: 2, wait: '1500ms' })); // longer than the Timeout
  mayEnd.open();

  await account.expect('C', 'deleted', { atLeast: 2 });
  assert.deepEqual(await account.warnings(), []);
});

test('a turn ends with the test', async (t) => {
  const { account, send } = setUp(t);
  const started = latch();
  await account.trigger('First', () => started.open() ?? latch().opened);
  await send('A');
  await started.opened;
  assert.equal(process.env.ONLY_FIRST, 'first');

  await account.reset();

  assert.equal(process.env.ONLY_FIRST, undefined);
});

test('the wait for a turn has a deadline', async (t) => {
  const { Turns } = require('../lib/turns');
  const turns = new Turns(0.01);
  const alive = setInterval(() => {}, 1000); // the deadline's timer does not keep the process alive
  t.after(() => clearInterval(alive));

  const nested = turns.take({ name: 'First', variables: { A: 'a' } }, () =>
    turns.take({ name: 'Second', variables: {} }, assert.fail),
  );

  await assert.rejects(nested, /Second waited 0.01 s for First/);
  assert.equal(process.env.A, undefined);
});

test("a loader's time does not count toward the timeout", async (t) => {
  const { account, send } = setUp(t);
  await send('C');
  async function load() {
    await account.expect('C', 'received');
    await assert.rejects(account.expect('C', 'deleted', { wait: '1500ms' })); // longer than the Timeout
    return () => {};
  }

  await account.trigger('Slow', { load });

  await account.expect('C', 'deleted');
  assert.deepEqual(await account.warnings(), []);
});

test('loading has a deadline, after which the test has its variables and modules back', async (t) => {
  const { LambdaFunction } = require('../lib/function');
  const alive = setInterval(() => {}, 1000); // the deadline's timer does not keep the process alive
  t.after(() => clearInterval(alive));
  const first = new LambdaFunction({ functionName: 'First' }, { variables: { A: 'a' } });

  await assert.rejects(first.load({ load: () => latch().opened }, 0.01), /First did not load within 0.01 s/);

  assert.equal(process.env.A, undefined);
  assert.equal(require('./support').createProject, createProject);
});

test('the context counts down from the timeout', async (t) => {
  const { account, send } = setUp(t);
  const remaining = latch();
  await account.trigger('Second', (event, context) => remaining.open(context.getRemainingTimeInMillis()));
  await send('B');

  const millis = await remaining.opened;
  assert.ok(millis > 500_000 && millis <= 600_000, `${millis}`);
});

for (const [how, handler] of [
  ['waits', () => setTimeout(1100)],
  ['blocks', () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1100)],
]) {
  test(`a handler that ${how} past its timeout finishes with a warning`, async (t) => {
    const { account, send } = setUp(t);
    await account.trigger('Slow', handler);
    await send('C');

    await account.expect('C', 'deleted');
    assert.match((await account.warnings()).join('\n'), /^The function Slow ran longer than its Timeout of 1 s.*$/);
    await account.reset();
    assert.deepEqual(await account.warnings(), []);
  });
}

const RESULT = { batchItemFailures: [] };
const PLAIN = /^The function Second returned batchItemFailures in a plain object.*$/;
for (const [what, createHandler, warning] of [
  ['awaits its work', (work) => (event) => Promise.all(event.Records.map(work)).then(() => RESULT), /^$/],
  ['calls back before its work ends', (work) => (event, context, done) => void work(done(null, RESULT)), /^$/],
  ['returns its failures in a plain object', (work) => () => work() && RESULT, PLAIN],
  ['takes a callback, but returns its failures', (work) => (event, context, done) => work(done) && RESULT, PLAIN],
  ['returns another plain object', (work) => () => work() && { statusCode: 200 }, /^$/],
]) {
  test(`the warnings about a handler that ${what}`, async (t) => {
    const { account, send } = setUp(t);
    const handler = createHandler(() => setTimeout(50).then(() => send('OutB')));
    await account.trigger('Second', handler);
    await send('B');

    await account.expect('B', 'deleted');
    await account.expect('OutB', 'sent');
    await send('OutA'); // the test's own calls do not count

    assert.match((await account.warnings()).join('\n'), warning);
  });
}

const LATE = 'The function Second called Polyqueue after its handler had returned';

/** Runs a handler that leaves its work behind. Resolves to a function that lets the work send twice, one at a time. */
async function leaveWorkBehind({ account, send }, options) {
  const steps = [latch(), latch()];
  let sends;
  await account.trigger(
    'Second',
    async () => void (sends = steps.map(({ opened }) => opened.then(() => send('OutB')))),
    options,
  );
  await send('B');
  await account.expect('B', 'deleted');
  return () => steps.shift().open() ?? sends.shift();
}

test('a late call fails its test once', async (t) => {
  const context = setUp(t);
  const callLate = await leaveWorkBehind(context);

  await callLate();

  await assert.rejects(context.account.reset(), { name: 'CheckFailed', message: new RegExp(`^${LATE}.*option$`) });
  assert.deepEqual(await context.account.events(), []);
  await callLate();
  await context.account.reset();
});

test('a late call is only a warning if it is allowed', async (t) => {
  const context = setUp(t);
  const callLate = await leaveWorkBehind(context, { allowLateCalls: true });

  await callLate();

  assert.match((await context.account.warnings()).join('\n'), new RegExp(`^${LATE}.*$`));
  await context.account.reset();
});

test('a call that comes after its test fails the next cleanup', async (t) => {
  const context = setUp(t);
  const callLate = await leaveWorkBehind(context);
  await context.account.reset();

  await callLate();

  assert.throws(() => context.account.close(), new RegExp(`${LATE}.*An earlier test`));
});

test('a call that comes after its account is printed', async (t) => {
  const { account, send } = setUp(t);
  const closed = latch();
  let work;
  await account.trigger('Second', async () => void (work = closed.opened.then(() => fetch(account.endpoint))));
  await send('B');
  await account.expect('B', 'deleted');
  account.close();
  const written = t.mock.method(process.stderr, 'write', () => true).mock;

  closed.open();
  await work;

  assert.match(written.calls[0].arguments[0], new RegExp(`^Polyqueue warning: ${LATE}`));
});
