// No test reaches a real queue, and the vendors' other services are left alone.
const assert = require('node:assert/strict');
const { generateKeyPairSync } = require('node:crypto');
const { readFileSync } = require('node:fs');
const path = require('node:path');
const { describe, test } = require('node:test');
const { createProject, JEST, VITEST } = require('./support');

const HOSTS = readFileSync(path.join(__dirname, '../../../src/test/resources/clients/hosts.txt'), 'utf8').split('\n');
const hosts = (verdict) => HOSTS.filter((line) => line.startsWith(verdict)).map((line) => line.split(' ')[1]);

const DEVELOPER = {
  '.oci/config':
    '[DEFAULT]\ntenancy=developer\nuser=developer\nfingerprint=00\nregion=eu-frankfurt-1\nkey_file=~/.oci/key.pem',
  '.oci/key.pem': generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({
    type: 'pkcs8',
    format: 'pem',
  }),
};

/** An application with its usual endpoints and the developer's credentials. It polls when it is loaded. */
const APPLICATION = `
  const MNSClient = require('@alicloud/mns');
  const { ConfigFileAuthenticationDetailsProvider } = require('oci-common');
  const { QueueClient, QueueAdminClient } = require('oci-queue');

  const authenticationDetailsProvider = new ConfigFileAuthenticationDetailsProvider();
  const queues = new QueueClient({ authenticationDetailsProvider });
  queues.endpoint = 'https://cell-1.queue.messaging.eu-frankfurt-1.oci.oraclecloud.com';
  const admin = new QueueAdminClient({ authenticationDetailsProvider });
  const { ALIBABA_CLOUD_ACCESS_KEY_ID: accessKeyId, ALIBABA_CLOUD_ACCESS_KEY_SECRET: accessKeySecret } = process.env;
  const mns = (options) => new MNSClient('1234567890', { region: 'cn-hangzhou', accessKeyId, accessKeySecret, ...options });

  const calls = [
    queues.getMessages({ queueId: 'orders' }),
    admin.listQueues({}),
    mns().receiveMessage('orders'),
    mns({ secure: true, internal: true, vpc: true }).receiveMessage('orders'),
  ];
  module.exports = Promise.all(calls.map((call) => call.catch((error) => console.log(error.message)))).then(() => {
    queues.close();
    admin.close();
  });`;

/** Runs Node, which must succeed. Resolves to its output, and to its lookups and connections. */
async function run(t, args, files) {
  const project = createProject(t, { 'application.cjs': APPLICATION, 'network.log': '', ...DEVELOPER, ...files });
  const { status, output } = await project.node(args, {
    HOME: project.directory,
    NODE_OPTIONS: `--require ${project.directory}/network.cjs`,
    ALIBABA_CLOUD_ACCESS_KEY_ID: 'LTAIDEVELOPER',
    ALIBABA_CLOUD_ACCESS_KEY_SECRET: 'secret',
    ALIBABA_CLOUD_SECURITY_TOKEN: 'token',
    ALICLOUD_ACCESS_KEY: 'LTAIDEVELOPER',
  });
  assert.equal(status, 0, output);
  return { output, network: project.read('network.log').split('\n').filter(Boolean) };
}

describe("Oracle's and Alibaba's SDKs are refused before any lookup or connection", { concurrency: 2 }, () => {
  const loadedFirst = `
    const polled = require('./application.cjs');
    require('polyqueue-test').usePolyqueue();
    test('it', () => polled);`;
  const withoutThePackage = {
    'a.test.mjs': "import application from './application.cjs'; await application; test('it', () => {});",
    'vitest.config.mjs': "export default { test: { globalSetup: 'polyqueue-test/global-setup' } };",
  };
  const inChild = `
    require('polyqueue-test').usePolyqueue();
    require('node:child_process').execFileSync(process.execPath, ['application.cjs'], { stdio: 'inherit' });`;
  const inThread = `
    require('polyqueue-test').usePolyqueue();
    new (require('node:worker_threads').Worker)('./application.cjs');`;
  for (const [name, args, files] of [
    ['under Jest, even if they were loaded first', [JEST], { 'a.test.js': loadedFirst }],
    ["in Vitest's workers with the global setup", [VITEST, 'run', '--globals'], withoutThePackage],
    ['in a child process', ['a.js'], { 'a.js': inChild }],
    ['in a worker thread', ['a.js'], { 'a.js': inThread }],
  ]) {
    test(name, async (t) => {
      const { output, network } = await run(t, args, files);

      assert.deepEqual(network, []);
      assert.match(
        output,
        /blocked a request to cell-1.queue.messaging.eu-frankfurt-1.*polyqueue.endpoint and polyqueue.ociConfigFile/,
      );
      assert.match(output, /blocked a request to messaging.eu-frankfurt-1.oci.oraclecloud.com/);
      assert.match(output, /blocked a request to 1234567890.mns.cn-hangzhou.aliyuncs.com. .*polyqueue.endpoint/);
      assert.match(output, /blocked a request to 1234567890.mns.cn-hangzhou-internal-vpc.aliyuncs.com/);
    });
  }
});

test('worker threads keep their flags, and cannot reach AWS whatever their options', async (t) => {
  const main = `
    import 'polyqueue-test';
    import { SHARE_ENV, Worker } from 'node:worker_threads';
    class Subclass extends Worker {}
    for (const options of [undefined, { env: {} }, { env: SHARE_ENV }, { execArgv: ['--no-deprecation'] }]) {
      new Subclass('./thread.cjs', options);
    }`;
  const thread = `
    const assert = require('node:assert');
    assert.ok(process.noDeprecation);
    assert.throws(() => require('node:https').get('https://sqs.us-east-1.amazonaws.com'), /blocked a request/);
    console.log('refused');`;

  const flags = ['--expose-gc', '--max-old-space-size=512', '--title', 'test', '--no-deprecation'];
  const { output, network } = await run(t, [...flags, 'a.mjs'], { 'a.mjs': main, 'thread.cjs': thread });

  assert.deepEqual(network, []);
  assert.equal(output, 'refused\n'.repeat(4));
});

test("only the queue services' hosts are refused, in every region and also through a proxy", async (t) => {
  const file = `
    const assert = require('node:assert');
    const http = require('node:http');
    const { EndpointBuilder, Region } = require('oci-common');
    require('polyqueue-test');
    const template = require('oci-queue').QueueClient.serviceEndpointTemplate;
    const regional = Region.values().map((region) => new URL(EndpointBuilder.createEndpointFromRegion(template, region)).host);
    const proxy = { host: 'proxy.example', port: 3128 };
    (async () => {
      assert.ok(regional.length > 50);
      for (const host of [...${JSON.stringify(hosts('refuse'))}, ...regional]) {
        await assert.rejects(fetch('https://' + host), /blocked a request/, host);
        assert.throws(() => http.get('http://' + host), /blocked a request/, host);
        assert.throws(() => http.request({ ...proxy, path: 'http://' + host + '/queues' }), /blocked a request/, host);
        assert.throws(() => http.request({ ...proxy, method: 'CONNECT', path: host + ':443' }), /blocked a request/, host);
      }
      for (const host of ${JSON.stringify(hosts('allow'))}) await assert.rejects(fetch('https://' + host));
    })();`;

  const { network } = await run(t, ['a.js'], { 'a.js': file });

  assert.deepEqual(
    network,
    hosts('allow').flatMap((host) => [`connect ${host}`, `lookup ${host}`]),
  );
});

test("Alibaba's variables hold only the account's keys", async (t) => {
  const file = `
    const assert = require('node:assert');
    const variables = () => Object.fromEntries(Object.entries(process.env).filter(([name]) => /^ALI(BABA|CLOUD)/.test(name)));
    const keys = (id, secret) => ({ ALIBABA_CLOUD_ACCESS_KEY_ID: id, ALIBABA_CLOUD_ACCESS_KEY_SECRET: secret });
    const { usePolyqueue } = require('polyqueue-test');
    assert.deepEqual(variables(), keys('polyqueue-dummy', 'polyqueue-dummy'));
    const { accessKeyId, secretAccessKey } = usePolyqueue();
    assert.deepEqual(variables(), keys(accessKeyId, secretAccessKey));`;

  await run(t, ['a.js'], { 'a.js': file });
});
