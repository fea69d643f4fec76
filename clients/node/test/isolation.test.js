// No test reaches the developer's queues, and the other services of AWS are left alone.
const assert = require('node:assert');
const { once } = require('node:events');
const { createServer } = require('node:http');
const { describe, test } = require('node:test');
const { createProject, JEST, VITEST } = require('./support');

/** An application that polls when it is imported. Its second client ignores the endpoint of the variables. */
const APPLICATION = `
  import { SQS } from '@aws-sdk/client-sqs';
  await new SQS({ region: 'us-east-1', maxAttempts: 1 }).listQueues().catch(() => {});
  await new SQS({ region: 'us-east-1', endpoint: 'https://aws.example' }).listQueues().catch(() => {});`;
const PACKAGE_FIRST = "import { usePolyqueue } from 'polyqueue-test'; import './application.mjs';";
const APPLICATION_FIRST = "import './application.mjs'; import { usePolyqueue } from 'polyqueue-test';";
const NODE_TEST = "import { test } from 'node:test';";
/** Makes Jest run the files in alphabetical order. */
const BY_NAME = `module.exports = class {
  sort = (tests) => tests.toSorted((a, b) => a.path.localeCompare(b.path));
  cacheResults() {}
};`;

const KEYS = { AWS_ACCESS_KEY_ID: 'AKIADEVELOPER', AWS_SECRET_ACCESS_KEY: 'secret' };
const PROFILE =
  'aws_access_key_id = AKIADEVELOPER\naws_secret_access_key = secret\nignore_configured_endpoint_urls = true';

/**
 * Runs Node with a listener in the place of AWS. It must succeed. Resolves to the key, or else the path, of each
 * request.
 */
async function requestsToAws(t, args, files, variables = KEYS) {
  const requests = [];
  const listener = createServer((request, response) => {
    requests.push(request.headers.authorization?.match(/(?:Credential=|Bearer )([^/]+)/)?.[1] ?? request.url);
    response.writeHead(403, { Connection: 'close' }).end('{}');
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  t.after(() => listener.close());
  const project = createProject(t, {
    'application.mjs': APPLICATION,
    '.aws/config': `[default]\n${PROFILE}\n[profile work]\n${PROFILE}`,
    ...files,
  });

  const { status, output } = await project.node(args, {
    HOME: project.directory,
    LISTENER_PORT: listener.address().port,
    NODE_OPTIONS: `--require ${project.directory}/aws.cjs --experimental-vm-modules`,
    ...variables,
  });

  assert.equal(status, 0, output);
  return requests;
}

describe('an application that polls when it is imported has only dummy keys', { concurrency: 2 }, () => {
  const vitestSetup = {
    'vitest.config.mjs': "export default { test: { globalSetup: 'polyqueue-test/global-setup' } };",
  };
  const role = { AWS_ROLE_ARN: 'arn:aws:iam::111122223333:role/work', AWS_WEB_IDENTITY_TOKEN_FILE: __filename };
  for (const [name, args, imports, variables, files] of [
    ['under Jest', [JEST, 'a.test'], PACKAGE_FIRST, KEYS],
    ['under Vitest', [VITEST, 'run', '--globals'], PACKAGE_FIRST, { AWS_PROFILE: 'work' }],
    ['under node:test', ['a.test.mjs'], NODE_TEST + PACKAGE_FIRST, {}],
    [
      'in any order with the global setup of Jest',
      [JEST, '--globalSetup=polyqueue-test/global-setup'],
      APPLICATION_FIRST,
      role,
    ],
    [
      'in any order with the global setup of Vitest',
      [VITEST, 'run', '--globals'],
      APPLICATION_FIRST,
      KEYS,
      vitestSetup,
    ],
    [
      'in any order with --import',
      ['--import', 'polyqueue-test', '--test', 'a.test.mjs'],
      NODE_TEST + APPLICATION_FIRST,
      KEYS,
    ],
  ]) {
    test(name, async (t) => {
      const file = `${imports} usePolyqueue(); test('it', () => {});`;

      assert.deepEqual(await requestsToAws(t, args, { 'a.test.mjs': file, ...files }, variables), ['polyqueue-dummy']);
    });
  }
});

describe('isolation', { concurrency: 2 }, () => {
  test('refuses a client that has read the keys earlier, and the URL of a real queue', async (t) => {
    const file = `
      const assert = require('node:assert');
      const { SQS } = require('@aws-sdk/client-sqs');
      const credentials = { accessKeyId: process.env.AWS_ACCESS_KEY_ID, secretAccessKey: process.env.AWS_SECRET_ACCESS_KEY };
      const QueueUrl = 'https://sqs.us-east-1.amazonaws.com/111122223333/orders';
      const polled = new SQS({ region: 'us-east-1', credentials }).receiveMessage({ QueueUrl }).catch((error) => error);
      require('polyqueue-test').usePolyqueue();
      test('it', async () => {
        assert.match((await polled).message, /blocked a request to sqs.us-east-1.amazonaws.com/);
        await assert.rejects(new SQS().receiveMessage({ QueueUrl }), /blocked a request/);
        for (const domain of ['amazonaws.eu', 'api.amazonwebservices.eu']) {
          const sovereign = QueueUrl.replace('us-east-1.amazonaws.com', 'eusc-de-east-1.' + domain);
          await assert.rejects(new SQS().receiveMessage({ QueueUrl: sovereign }), /blocked a request/);
        }
      });`;

    assert.deepEqual(await requestsToAws(t, [JEST], { 'a.test.js': file }), []);
  });

  test("hides Bedrock's API key, even if a .env file sets it again", async (t) => {
    const file = `
      const { BedrockRuntime } = require('@aws-sdk/client-bedrock-runtime');
      const { requestHandler } = new (require('@aws-sdk/client-sqs').SQS)().config; // the listener lacks HTTP/2
      const options = { region: 'us-east-1', endpoint: 'https://aws.example', requestHandler };
      const ask = () => new BedrockRuntime(options).invokeModel({ modelId: 'any', body: '{}' }).catch(() => {});
      (async () => {
        await ask();
        const { usePolyqueue } = require('polyqueue-test');
        await ask();
        usePolyqueue();
        process.env.AWS_BEARER_TOKEN_BEDROCK = 'dotenv';
        require('node:test')('it', ask);
      })();`;

    const keys = await requestsToAws(t, ['a.js'], { 'a.js': file }, { AWS_BEARER_TOKEN_BEDROCK: 'developer' });

    assert.match(keys.join(' '), /^developer polyqueue-dummy \d{12}$/);
  });

  test('ends with the file under Jest, and survives a reset of the modules', async (t) => {
    const own = `
      const inherited = process.env.AWS_ACCESS_KEY_ID;
      test('own', () => expect(inherited).toBe('AKIADEVELOPER'));`;
    const files = {
      'a.test.js': `${own} require('polyqueue-test');`,
      'b.test.js': `${own}
        const polyqueue = require('polyqueue-test').usePolyqueue();
        test('account', () => {
          jest.resetModules();
          require('polyqueue-test');
          expect(process.env.AWS_ACCESS_KEY_ID).toBe(polyqueue.account);
        });`,
      'c.test.js': `${own}
        test('AWS', () => new (require('@aws-sdk/client-sqs').SQS)({ region: 'us-east-1' }).listQueues().catch(() => {}));`,
      'by-name.js': BY_NAME,
    };

    assert.deepEqual(await requestsToAws(t, [JEST, '--runInBand', '--testSequencer=./by-name.js'], files), [
      'AKIADEVELOPER',
    ]);
  });

  test("covers a Jest file's workers until its last hook, with or without usePolyqueue", async (t) => {
    // The listener stands in for a proxy, so the real host is only a word in a request to it
    const worker = `
      const path = 'http://sqs.us-east-1.amazonaws.com/';
      let state = 'open';
      try {
        require('node:http').request({ host: '127.0.0.1', port: process.env.LISTENER_PORT, path }).on('error', () => {}).destroy();
      } catch {
        state = 'blocked';
      }
      process.stdout.write(process.env.AWS_ACCESS_KEY_ID + ' ' + state);`;
    const file = (setUp, expected) => `
      ${setUp}
      async function check() {
        const child = require('node:child_process').execFileSync(process.execPath, ['worker.js'], { encoding: 'utf8' });
        const thread = new (require('node:worker_threads').Worker)('./worker.js', { stdout: true });
        expect([child, await require('node:stream/consumers').text(thread.stdout)]).toEqual([${expected}, ${expected}]);
      }
      test('workers', check);
      afterAll(check);`;
    const plain = file('', "'AKIADEVELOPER open'");
    const files = {
      'a.test.js': plain,
      'b.test.js': file("require('polyqueue-test').createAccount().close();", "'polyqueue-dummy blocked'"),
      'c.test.js': plain,
      'd.test.js': file("const { account } = require('polyqueue-test').usePolyqueue();", "account + ' blocked'"),
      'e.test.js': plain,
      'worker.js': worker,
      'by-name.js': BY_NAME,
    };

    assert.deepEqual(await requestsToAws(t, [JEST, '--runInBand', '--testSequencer=./by-name.js'], files), []);
  });

  test('redirects SQS, SNS and STS, and keeps the other endpoints', async (t) => {
    const file = `
      const assert = require('node:assert');
      const polyqueue = require('polyqueue-test').usePolyqueue();
      require('node:test')('it', async () => {
        await new (require('@aws-sdk/client-sqs').SQS)().listQueues();
        await polyqueue.expectRequest('ListQueues');
        assert.deepEqual(
          ['', '_S3', '_SNS', '_STS', '_LAMBDA'].map((service) => process.env['AWS_ENDPOINT_URL' + service]),
          ['https://all.example', 'https://s3.example', polyqueue.endpoint, polyqueue.endpoint, 'https://all.example'],
        );
      });`;
    const endpoints = {
      AWS_ENDPOINT_URL: 'https://all.example',
      AWS_ENDPOINT_URL_S3: 'https://s3.example',
      AWS_ENDPOINT_URL_SNS: 'https://sns.example',
    };

    assert.deepEqual(await requestsToAws(t, ['a.js'], { 'a.js': file }, { ...KEYS, ...endpoints }), []);
  });

  test("keeps the user's endpoint for Lambda, and refuses the host of the real one", async (t) => {
    const file = `
      const assert = require('node:assert');
      require('polyqueue-test').usePolyqueue();
      assert.equal(process.env.AWS_ENDPOINT_URL_LAMBDA, 'https://lambda.example');
      assert.throws(() => require('node:https').request('https://lambda.us-east-1.amazonaws.com'), /blocked a request/);`;

    assert.deepEqual(
      await requestsToAws(
        t,
        ['a.js'],
        { 'a.js': file },
        { ...KEYS, AWS_ENDPOINT_URL_LAMBDA: 'https://lambda.example' },
      ),
      [],
    );
  });
});
